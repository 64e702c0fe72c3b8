package io.usher.node.gateway.portal;

import com.google.common.base.Splitter;
import io.usher.node.gateway.portal.http.Exchange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The cookie with the sign-ins that a browser has begun at the provider, the latest first. Each tab has its own. */
final class PendingSignIns {
    private static final String NAME = "usher-pending";
    private static final String SEPARATOR = "~";
    private static final Duration TIME_TO_SIGN_IN = Duration.ofMinutes(15);
    private static final int MAX = 4;

    private PendingSignIns() {}

    static void add(Exchange exchange, String pending) {
        List<String> all = read(exchange);
        all.add(0, pending);
        write(exchange, all.subList(0, Math.min(all.size(), MAX)));
    }

    /** Removes and returns the sign-in that a response of the provider is meant for. Verifies nothing. */
    static Optional<String> take(Exchange exchange, String state) {
        List<String> all = read(exchange);
        Optional<String> found =
                all.stream().filter(pending -> pending.startsWith(state)).findFirst();
        if (found.isPresent()) {
            all.remove(found.get());
            write(exchange, all);
        }
        return found;
    }

    private static List<String> read(Exchange exchange) {
        return new ArrayList<>(Splitter.on(SEPARATOR)
                .omitEmptyStrings()
                .splitToList(exchange.cookie(NAME).orElse("")));
    }

    private static void write(Exchange exchange, List<String> all) {
        if (all.isEmpty()) {
            exchange.removeCookie(NAME);
        } else {
            exchange.setCookieForReturn(NAME, String.join(SEPARATOR, all), TIME_TO_SIGN_IN);
        }
    }
}
