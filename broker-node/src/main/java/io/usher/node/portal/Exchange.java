package io.usher.node.portal;

import com.google.common.net.InetAddresses;
import io.vertx.core.Future;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** One request of a browser, with what every route needs of it. */
record Exchange(RoutingContext context) {

    InetAddress client() {
        return InetAddresses.forString(context.request().remoteAddress().hostAddress());
    }

    /** Returns the portal's address as the browser has it, without a path. */
    String origin() {
        return context.request().scheme() + "://" + context.request().getHeader("host");
    }

    /** Returns a text of the request's JSON object. */
    String text(String field) {
        return optionalText(field).orElseThrow(() -> PortalException.malformed("a text in the field " + field));
    }

    Optional<String> optionalText(String field) {
        return body().getValue(field) instanceof String text ? Optional.of(text) : Optional.empty();
    }

    /** Returns a number of the request's JSON object; 0 if there is none. */
    int number(String field) {
        return body().getValue(field) instanceof Integer number ? number : 0;
    }

    /** Returns whether a field of the request's JSON object is {@code true}. */
    boolean flag(String field) {
        return body().getValue(field) instanceof Boolean flag && flag;
    }

    private JsonObject body() {
        try {
            return Optional.ofNullable(context.body().asJsonObject())
                    .orElseThrow(() -> PortalException.malformed("a JSON object"));
        } catch (DecodeException | ClassCastException e) {
            // The parser's message quotes the body, which may hold a password.
            throw PortalException.malformed("a JSON object");
        }
    }

    Optional<String> cookie(String name) {
        return Optional.ofNullable(context.request().getCookie(prefixed(name))).map(Cookie::getValue);
    }

    /** Sets a cookie that ends with the browser, and that no other site's page makes it send. */
    void setCookie(String name, String value) {
        context.response().addCookie(cookie(name, value).setSameSite(CookieSameSite.STRICT));
    }

    /** Sets a cookie that the browser also sends when another site leads it back here. */
    void setCookieForReturn(String name, String value, Duration age) {
        context.response()
                .addCookie(cookie(name, value).setSameSite(CookieSameSite.LAX).setMaxAge(age.toSeconds()));
    }

    void removeCookie(String name) {
        context.response().addCookie(cookie(name, "").setMaxAge(0));
    }

    private Cookie cookie(String name, String value) {
        return Cookie.cookie(prefixed(name), value)
                .setPath("/")
                .setHttpOnly(true)
                .setSecure(context.request().isSSL());
    }

    /** Browsers take a cookie with this prefix from this very host alone, not from its neighbours in the domain. */
    private String prefixed(String name) {
        return context.request().isSSL() ? "__Host-" + name : name;
    }

    /** Goes on with the answer of a broker on the request's event loop. */
    <T> Future<T> after(CompletionStage<T> call) {
        return Future.fromCompletionStage(call, context.vertx().getOrCreateContext());
    }
}
