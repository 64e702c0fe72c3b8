package io.usher.node.gateway.portal.http;

import io.netty.channel.Channel;
import io.usher.node.web.ConnectionTimeouts;
import io.usher.node.web.WebServer;
import io.vertx.core.Future;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** One request of a browser, with what every route needs of it. */
public record Exchange(RoutingContext context) {

    public InetAddress client() {
        return RequestSource.of(context).client();
    }

    /** Returns the portal's address as the browser has it, without a path. */
    public String origin() {
        return RequestSource.of(context).origin();
    }

    /** Returns a string field of the JSON body. */
    public String text(String field) {
        return optionalText(field).orElseThrow(() -> PortalException.malformed("a string in the field " + field));
    }

    public Optional<String> optionalText(String field) {
        return body().getValue(field) instanceof String text ? Optional.of(text) : Optional.empty();
    }

    /** Returns a numeric field of the JSON body; 0 if there is none. */
    public int number(String field) {
        return body().getValue(field) instanceof Integer number ? number : 0;
    }

    /** Returns whether a field of the request's JSON object is {@code true}. */
    public boolean flag(String field) {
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

    public Optional<String> cookie(String name) {
        return Optional.ofNullable(context.request().getCookie(prefixed(name))).map(Cookie::getValue);
    }

    /** Sets a session cookie with SameSite=Strict. */
    public void setCookie(String name, String value) {
        context.response().addCookie(cookie(name, value).setSameSite(CookieSameSite.STRICT));
    }

    /** Sets a cookie with SameSite=Strict that the browser keeps when it is closed. */
    public void setLastingCookie(String name, String value, Duration age) {
        context.response()
                .addCookie(
                        cookie(name, value).setSameSite(CookieSameSite.STRICT).setMaxAge(age.toSeconds()));
    }

    /** Sets a cookie that the browser also sends when another site redirects back here. */
    public void setCookieForReturn(String name, String value, Duration age) {
        context.response()
                .addCookie(cookie(name, value).setSameSite(CookieSameSite.LAX).setMaxAge(age.toSeconds()));
    }

    public void removeCookie(String name) {
        context.response().addCookie(cookie(name, "").setMaxAge(0));
    }

    private Cookie cookie(String name, String value) {
        return Cookie.cookie(prefixed(name), value)
                .setPath("/")
                .setHttpOnly(true)
                .setSecure(RequestSource.of(context).isSecure());
    }

    /** Browsers accept a cookie with this prefix only from this exact host, not from others in the domain. */
    private String prefixed(String name) {
        return RequestSource.of(context).isSecure() ? "__Host-" + name : name;
    }

    /** Accepts the request for a WebSocket, which has timeouts of its own. */
    public Future<ServerWebSocket> toWebSocket() {
        Channel channel = WebServer.channel(context.request().connection());
        return context.request().toWebSocket().andThen(upgrade -> {
            if (upgrade.succeeded()) {
                ConnectionTimeouts.remove(channel);
            }
        });
    }

    /** Continues with a broker's response on the request's event loop. */
    public <T> Future<T> after(CompletionStage<T> call) {
        return Future.fromCompletionStage(call, context.vertx().getOrCreateContext());
    }
}
