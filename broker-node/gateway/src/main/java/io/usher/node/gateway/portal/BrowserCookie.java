package io.usher.node.gateway.portal;

import io.usher.node.gateway.portal.http.Exchange;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The cookie by which the site recognizes a browser in which a user has signed in before. It outlives sign-ins, and
 * opens nothing: it only gives the browser its own count of wrong passwords.
 */
final class BrowserCookie {
    private static final String NAME = "usher-browser";
    private static final int SECRET_BYTES = 32;
    private static final Pattern SECRET = Pattern.compile("[A-Za-z0-9_-]{43}");
    /** As long as the site remembers it. */
    private static final Duration KEPT = Duration.ofDays(90);

    private BrowserCookie() {}

    static Optional<String> of(Exchange exchange) {
        return exchange.cookie(NAME).filter(SECRET.asMatchPredicate());
    }

    /** Sets the cookie, and returns its secret: the one that the browser's users share, or a new one. */
    static String renew(Exchange exchange) {
        String secret = of(exchange)
                .orElseGet(
                        () -> Base64.getUrlEncoder().withoutPadding().encodeToString(Seal.randomBytes(SECRET_BYTES)));
        exchange.setLastingCookie(NAME, secret, KEPT);
        return secret;
    }
}
