package io.usher.node.notice;

import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.files.UnreadableTextException;
import io.usher.node.files.WebhookFile;
import io.usher.node.web.OutboundHttp;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.ProxySelector;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts notifications to an address that is read from a file, together with headers, since both are often secrets. The
 * file is read for each notification, so that changes apply at once.
 */
public final class Webhook implements Receiver {

    private static final Duration TIME = Duration.ofSeconds(SECONDS);
    private static final String UNUSABLE = "the file of notifications.webhook cannot be used";
    private static final Logger LOG = LoggerFactory.getLogger(Webhook.class);

    private final Path file;

    private final OutboundHttp http;

    /** @param file its first line is the address, each further one a header, such as {@code Authorization: Bearer X} */
    public Webhook(Path file, ProxySelector proxy) {
        this.http = new OutboundHttp(Optional.empty(), TIME, 0, proxy);
        this.file = file;
    }

    @Override
    public Optional<String> tell(Message message) {
        try {
            int status = post(http, WebhookFile.read(file), message.id(), message.json())
                    .status();
            return status / 100 == 2 ? Optional.empty() : Optional.of("status " + status);
        } catch (IllegalArgumentException e) {
            LOG.warn("{}: {}", UNUSABLE, e.getMessage());
            return Optional.of(UNUSABLE + ": " + e.getMessage());
        } catch (IOException e) {
            return Optional.of(problem(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }

    static OutboundHttp.Response post(OutboundHttp http, WebhookFile target, String id, String json)
            throws IOException, InterruptedException {
        HttpRequest request = request(target)
                .setHeader("Content-Type", "application/json")
                .setHeader("Idempotency-Key", id)
                .build();
        return http.deliver(request, json);
    }

    private static HttpRequest.Builder request(WebhookFile webhook) throws IOException {
        if (!webhook.isSafe()) {
            throw new UnsafeAddressException();
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(webhook.address());
        webhook.headers().forEach(header -> header.addTo(request));
        return request;
    }

    static boolean isUnreachable(IOException failure) {
        return failure instanceof ConnectException
                || failure instanceof SocketTimeoutException
                || failure instanceof NoRouteToHostException
                || failure instanceof UnknownHostException;
    }

    static String problem(IOException failure) {
        if (failure instanceof UnsafeAddressException) {
            return "the webhook is not on a loopback address, so https is required";
        }
        if (failure instanceof UnreadableTextException) {
            return UNUSABLE + ": " + failure.getMessage();
        }
        if (failure instanceof OutboundHttp.ProxyException) {
            return String.valueOf(failure.getMessage());
        }
        if (failure instanceof HttpTimeoutException) {
            return "no answer within " + SECONDS + " s";
        }
        if (isUnreachable(failure)) {
            return "cannot connect";
        }
        if (failure instanceof SSLException) {
            return "no trusted TLS connection";
        }
        return failure instanceof java.nio.file.FileSystemException
                ? UNUSABLE
                : "connection failed: " + failure.getClass().getSimpleName();
    }

    private static final class UnsafeAddressException extends IOException {
        private static final long serialVersionUID = 1;
    }
}
