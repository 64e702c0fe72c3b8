package io.usher.node.http;

import com.google.protobuf.ByteString;
import com.google.rpc.Code;
import com.google.rpc.Status;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;

/**
 * The answer to a request.
 *
 * @param status HTTP status
 * @param type media type of the content
 * @param headers headers beside those that every answer has
 */
record HttpReply(int status, String type, ByteString content, Map<String, String> headers) {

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

    /** Lets a page compute how long something has lasted, even if the clock of its machine is wrong. */
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    /** JSON that ends with a line break, for people who read it in a terminal. */
    static HttpReply json(int status, String text) {
        return new HttpReply(status, "application/json", ByteString.copyFromUtf8(text + "\n"), Map.of());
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

    FullHttpResponse response() {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(status),
                Unpooled.wrappedBuffer(content.asReadOnlyByteBuffer()));
        response.headers().set(HttpHeaderNames.DATE, DATE.format(Instant.now()));
        ALWAYS.forEach(response.headers()::set);
        headers.forEach(response.headers()::set);
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, type).set(HttpHeaderNames.CONTENT_LENGTH, content.size());
        return response;
    }
}
