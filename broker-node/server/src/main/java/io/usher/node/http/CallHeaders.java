package io.usher.node.http;

import com.google.rpc.Code;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpUtil;
import io.usher.node.api.server.UnaryDispatcher;
import io.vertx.core.MultiMap;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The headers of a request that describe a call, as the Connect protocol defines them. */
final class CallHeaders {

    private static final String JSON = "application/json";
    private static final String VERSION = "connect-protocol-version";
    private static final String TIMEOUT = "connect-timeout-ms";
    private static final Pattern MILLISECONDS = Pattern.compile("\\d{1,10}");

    private final MultiMap headers;

    CallHeaders(MultiMap headers) {
        this.headers = headers;
    }

    /** Reads the headers of a call to a method. */
    UnaryDispatcher.Request call(String method, UnaryDispatcher.Connection connection) throws RefusedException {
        requireJson();
        Optional<String> version = one(VERSION);
        if (version.isPresent() && !version.get().equals("1")) {
            throw invalid("expected version 1 in the header Connect-Protocol-Version, found " + version.get());
        }
        return new UnaryDispatcher.Request(
                method, one("usher-site"), one(HttpHeaderNames.AUTHORIZATION), timeout(), connection);
    }

    private void requireJson() throws RefusedException {
        String type = one(HttpHeaderNames.CONTENT_TYPE).orElse("");
        boolean isJson = JSON.equalsIgnoreCase(String.valueOf(HttpUtil.getMimeType(type)))
                && HttpUtil.getCharset(type, StandardCharsets.UTF_8).equals(StandardCharsets.UTF_8);
        if (!isJson) {
            throw new RefusedException(
                    415,
                    Code.INVALID_ARGUMENT,
                    "expected the header Content-Type: " + JSON + ", found " + (type.isEmpty() ? "none" : type));
        }
        String encoding = one(HttpHeaderNames.CONTENT_ENCODING).orElse("identity");
        if (!encoding.equals("identity")) {
            throw new RefusedException(
                    415, Code.UNIMPLEMENTED, "expected a request that is not compressed, found " + encoding);
        }
    }

    private Optional<Duration> timeout() throws RefusedException {
        Optional<String> text = one(TIMEOUT);
        if (text.isPresent() && !MILLISECONDS.matcher(text.get()).matches()) {
            throw invalid(
                    "expected milliseconds of at most 10 digits in the header Connect-Timeout-Ms, found " + text.get());
        }
        return text.map(Long::parseLong).map(Duration::ofMillis);
    }

    /** With two different values, this broker and a proxy in front of it might each use another one. */
    private Optional<String> one(CharSequence name) throws RefusedException {
        List<String> all = headers.getAll(name);
        if (all.size() > 1) {
            throw invalid("expected the header " + name + " once, found it " + all.size() + " times");
        }
        return all.stream().findFirst();
    }

    private static RefusedException invalid(String message) {
        return new RefusedException(400, Code.INVALID_ARGUMENT, message);
    }
}
