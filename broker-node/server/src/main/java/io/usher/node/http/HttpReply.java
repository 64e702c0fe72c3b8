package io.usher.node.http;

import com.google.rpc.Code;
import com.google.rpc.Status;
import io.usher.node.web.ErrorText;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Map;

/**
 * The answer to a request.
 *
 * @param status HTTP status
 * @param type media type of the content
 * @param headers headers beside those that every answer has
 */
record HttpReply(int status, String type, Buffer content, Map<String, String> headers) {

    HttpReply {
        headers = Map.copyOf(headers);
    }

    /**
     * Security headers for browsers: the content has the type that it declares, is shown in no frame of another page,
     * where users could be led to click on something that they do not see, and loads nothing from other origins. It is
     * not cached, since it may hold tickets.
     */
    private static final Map<String, String> ALWAYS = Map.of(
            "cache-control",
            "no-store",
            "content-security-policy",
            "default-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "x-content-type-options",
            "nosniff");

    /** JSON that ends with a line break, for people who read it in a terminal. */
    static HttpReply json(int status, String text) {
        return new HttpReply(status, "application/json", Buffer.buffer(text + "\n"), Map.of());
    }

    /** An error that exists only in HTTP. */
    static HttpReply error(int status, Code code, String message) {
        Status error = Status.newBuilder()
                .setCode(code.getNumber())
                .setMessage(message)
                .build();
        return json(status, ErrorText.of(error));
    }

    /**
     * The answer to a failed call. Closes the connection of an unauthenticated client: it may have a new certificate by
     * now, but not on this connection.
     */
    static HttpReply error(Status error) {
        HttpReply reply = json(ErrorText.httpStatus(error), ErrorText.of(error));
        return error.getCode() == Code.UNAUTHENTICATED_VALUE ? reply.with("connection", "close") : reply;
    }

    HttpReply with(String header, String value) {
        return new HttpReply(status, type, content, Map.of(header, value));
    }

    static void addSecurityHeaders(HttpServerResponse response) {
        ALWAYS.forEach(response::putHeader);
    }

    void send(HttpServerRequest request) {
        HttpServerResponse response = request.response().setStatusCode(status);
        addSecurityHeaders(response);
        headers.forEach(response::putHeader);
        if (request.headers().contains("expect") && !request.isEnded() && request.bytesRead() == 0) {
            // The client may or may not send the body now, so the beginning of the next request is unknown.
            response.putHeader("connection", "close");
        }
        boolean isLast = response.headers().contains("connection", "close", true);
        response.putHeader("content-type", type)
                .putHeader("content-length", Integer.toString(content.length()))
                .end(content);
        if (isLast) {
            request.connection().close();
        }
    }
}
