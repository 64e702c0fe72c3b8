package io.usher.node.siteconfig.section;

import io.usher.node.config.Address;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.files.WebhookFile;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Set;

/** The URL to which notifications are posted. */
public final class WebhookSection implements ConfigSection {

    public static final ConfigKey<String> CA = ConfigKey.certificates(
                    "CA certificates",
                    "webhook.ca",
                    "The CAs of the server's certificate. Default: those of the system.")
            .advanced();

    public static final ConfigKey<URI> URL = ConfigKey.of(
                    "URL",
                    Option.optional(
                            "webhook.url",
                            OptionTypes.uri(
                                    "an https URL (or http on loopback) without a user name", WebhookSection::isSafe),
                            "https://chat.example/hooks/T0AB",
                            "Where to post notifications as JSON. It is a secret, since it often contains a token."))
            .secret(CA);

    public static final ConfigKey<String> HEADERS = ConfigKey.text(
                    "Headers", "webhook.headers", "HTTP headers, one on each line, such as 'Authorization: Bearer X'.")
            .multiline()
            .secret(URL, CA)
            .advanced();

    public static final ConfigKey<Format> FORMAT = ConfigKey.of(
                    "Format",
                    Option.withDefault(
                            "webhook.format",
                            OptionTypes.choice("FORMAT", Format.class),
                            Format.USHER,
                            "The body of the request: usher, teams, google-chat or discord. Slack and Mattermost",
                            "understand usher."))
            .choices("usher", "teams", "google-chat", "discord");

    /** The JSON that the receiver expects. */
    public enum Format {
        USHER,
        TEAMS,
        GOOGLE_CHAT,
        DISCORD
    }

    @Override
    public String id() {
        return "webhook";
    }

    @Override
    public String title() {
        return "Webhook notifications";
    }

    @Override
    public String help() {
        return "Posts notifications to a chat or an incident service. The test posts a message.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.BROKERS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(URL, FORMAT, HEADERS, CA);
    }

    @Override
    public void check(ConfigValues values, ConfigProblems problems) {
        keys().forEach(key -> problems.needs(key, URL));
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder();
            headers(values).forEach(header -> header.addTo(request));
        } catch (IllegalArgumentException e) {
            problems.add(HEADERS, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the headers that are set. */
    public static List<WebhookFile.Header> headers(ConfigValues values) {
        return WebhookFile.parseHeaders(values.find(HEADERS).orElse(""));
    }

    private static boolean isSafe(URI url) {
        if (url.getHost() == null || url.getRawUserInfo() != null || url.getPort() > 65_535) {
            return false;
        }
        boolean isLoopback = Address.parse(url.getHost() + ":0").isLoopback();
        return "https".equalsIgnoreCase(url.getScheme()) || (isLoopback && "http".equalsIgnoreCase(url.getScheme()));
    }
}
