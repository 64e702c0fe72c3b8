package io.usher.node.notice;

import com.google.common.base.CharMatcher;
import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.api.siteconfig.BrokerSections.Step;
import io.usher.node.files.WebhookFile;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.ProbeSteps;
import io.usher.node.siteconfig.section.WebhookSection;
import io.usher.node.tls.TrustSource;
import io.usher.node.web.OutboundHttp;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Posts to the webhook of the site's configuration. No step repeats any part of its URL. */
final class SiteWebhook {

    private static final String CONNECT = "Connect to the server";
    private static final String POST = "Post the message";
    private static final int MAX_RESPONSE_BYTES = 4 << 10;
    private static final int MAX_REASON = 300;
    /** Shorter words of a URL or a header, such as "api" and "Bearer", are not what makes it a secret. */
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]{7,}|\\b(?=\\w*\\d)(?=\\w*[A-Za-z])\\w{4,}");

    private SiteWebhook() {}

    static List<Step> send(ConfigValues values, Message message, ProxySelector proxy) {
        try {
            SSLContext tls = TrustSource.context(
                    values.find(WebhookSection.CA).map(pem -> new TrustSource.Inline(WebhookSection.CA.name(), pem)));
            WebhookFile target = new WebhookFile(values.get(WebhookSection.URL), WebhookSection.headers(values));
            OutboundHttp.Response response = Webhook.post(
                    new OutboundHttp(Optional.of(tls), Duration.ofSeconds(Receiver.SECONDS), MAX_RESPONSE_BYTES, proxy),
                    target,
                    message.id(),
                    WebhookBodies.of(message, values.get(WebhookSection.FORMAT)));
            return List.of(Step.passed(CONNECT), new Step(POST, problem(response.status()), detail(response, values)));
        } catch (SSLException e) {
            String problem = "no trusted TLS connection; check webhook.ca, and the name in the server's certificate";
            return List.of(Step.passed(CONNECT), Step.failed("Start TLS", problem));
        } catch (IOException e) {
            return List.of(
                    Webhook.isUnreachable(e)
                            ? Step.failed(CONNECT, "cannot connect; check the URL's host and port, and the firewall")
                            : Step.failed(POST, Webhook.problem(e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of(Step.failed(POST, "interrupted"));
        }
    }

    private static Optional<String> problem(int status) {
        return switch (status / 100) {
            case 2 -> Optional.empty();
            case 3 -> Optional.of("status " + status + "; redirects are not followed, so set the final URL");
            case 4 ->
                Optional.of("status " + status + "; check "
                        + (status == 400 ? "webhook.format" : "webhook.url and webhook.headers"));
            default -> Optional.of("status " + status);
        };
    }

    /** A service may accept a message and still not show it. */
    private static String detail(OutboundHttp.Response response, ConfigValues values) {
        Optional<String> advice = WebhookBodies.neededAt(values.get(WebhookSection.URL))
                .filter(needed -> needed != values.get(WebhookSection.FORMAT))
                .map(needed -> "this service shows messages only with webhook.format="
                        + WebhookSection.FORMAT.option().type().write(needed));
        Stream<String> outcome = response.status() / 100 == 2
                ? Stream.of("accepted with status " + response.status(), "check that the message has arrived")
                : Stream.of(reason(response, values))
                        .filter(text -> !text.isEmpty())
                        .map("the server said: "::concat);
        return Stream.concat(outcome, advice.stream()).collect(Collectors.joining("; "));
    }

    /** Error pages often repeat the request. */
    private static String reason(OutboundHttp.Response response, ConfigValues values) {
        URI url = values.get(WebhookSection.URL);
        String secrets = url + " " + url.getPath() + " " + url.getQuery() + " "
                + values.find(WebhookSection.HEADERS).orElse("");
        String text = CharMatcher.whitespace().trimAndCollapseFrom(response.body(), ' ');
        for (MatchResult word : WORD.matcher(secrets).results().toList()) {
            text = text.replace(word.group(), "***");
        }
        return ProbeSteps.oneLine(text, MAX_REASON);
    }
}
