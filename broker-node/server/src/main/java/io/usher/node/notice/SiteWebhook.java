package io.usher.node.notice;

import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.api.siteconfig.BrokerSections.Step;
import io.usher.node.files.WebhookFile;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.WebhookSection;
import io.usher.node.tls.TrustSource;
import io.usher.node.web.OutboundHttp;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Posts to the webhook of the site's configuration. No step repeats any part of its URL. */
final class SiteWebhook {

    private static final String CONNECT = "Connect to the server";
    private static final String POST = "Post the message";

    private SiteWebhook() {}

    static List<Step> send(ConfigValues values, Message message) {
        try {
            SSLContext tls = TrustSource.context(
                    values.find(WebhookSection.CA).map(pem -> new TrustSource.Inline(WebhookSection.CA.name(), pem)));
            int status = Webhook.post(
                    new OutboundHttp(Optional.of(tls), Duration.ofSeconds(Receiver.SECONDS), 0),
                    new WebhookFile(values.get(WebhookSection.URL), WebhookSection.headers(values)),
                    message);
            return List.of(Step.passed(CONNECT), new Step(POST, problem(status)));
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
            case 4 -> Optional.of("status " + status + "; check webhook.url and webhook.headers");
            default -> Optional.of("status " + status);
        };
    }
}
