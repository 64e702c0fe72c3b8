package io.usher.node.signin;

import com.google.common.base.Ticker;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserDomains;
import io.usher.node.signin.AttemptCounter.Backoff;
import io.usher.node.signin.AttemptCounter.Window;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Limits password guessing: by name and address, by name, and by address. An attempt counts as soon as it begins, so
 * that parallel attempts gain nothing, and is refunded unless the password was wrong. A typed name may be a password,
 * so only its hash is kept. Thread-safe.
 */
public final class AttemptLimits {
    /** Wrong passwords for one name from one address, and again from one known browser, in a {@link #PERIOD}. */
    public static final int OF_NAME_AND_ADDRESS = 5;

    public static final Duration PERIOD = Duration.ofMinutes(15);

    /** Enough for the typing mistakes of an office behind one router, and for its logons in flight. */
    static final int OF_AN_ADDRESS = 100;

    static final Duration ADDRESS_PERIOD = Duration.ofMinutes(5);

    /** Longer than any counter matters. */
    private static final Duration KEPT = Duration.ofHours(2);

    /** Longer than any check of a password. */
    private static final Duration OPEN = Duration.ofMinutes(5);

    private static final int REMEMBERED = 100_000;
    /** One IPv6 machine may use a whole /64 network. */
    private static final int NETWORK_BYTES = 8;

    private static final NameForm WITHOUT_DOMAIN = new NameForm(false, UserDomains.DROPPED);
    private static final Pattern INSIGNIFICANT = Pattern.compile("[^\\p{L}\\p{N}._-]");

    private final Ticker clock;
    private final Map<String, AttemptCounter> addresses;
    private final Map<HashCode, AttemptCounter> names;
    private final Map<NameAt, AttemptCounter> places;
    /** By the exact name, so that no account can pose as the meaning of a similar one. */
    private final Map<HashCode, Alias> aliases;

    private final Map<String, Open> open;

    /** A name at a network or in a browser. */
    private record NameAt(HashCode name, String place) {}

    /** The account that a name has turned out to mean. */
    private record Alias(HashCode name, String account) {}

    private record Open(HashCode spelling, List<HashCode> names, String network, List<AttemptCounter> counters) {}

    public AttemptLimits(Ticker clock) {
        this.clock = clock;
        this.addresses = cache(KEPT);
        this.names = cache(KEPT);
        this.places = cache(KEPT);
        this.aliases = cache(Duration.ofDays(1));
        this.open = cache(OPEN);
    }

    private <K, V> Map<K, V> cache(Duration unused) {
        return CacheBuilder.newBuilder()
                .ticker(clock)
                .expireAfterAccess(unused)
                .maximumSize(REMEMBERED)
                .<K, V>build()
                .asMap();
    }

    /**
     * Counts an attempt, unless it has to wait.
     *
     * @param id the same in a retry, which does not count again
     * @param name as typed
     * @param knownBrowser identifies the browser, if this user has signed in with it before
     * @return how long to wait; zero if the password may be checked
     */
    public synchronized Duration begin(String id, String name, InetAddress client, Optional<String> knownBrowser) {
        if (open.containsKey(id)) {
            return Duration.ZERO;
        }
        long now = clock.read();
        byte[] address = client.getAddress();
        String network = HexFormat.of().formatHex(Arrays.copyOf(address, Math.min(address.length, NETWORK_BYTES)));
        List<HashCode> keys = keys(name);
        List<AttemptCounter> counters = new ArrayList<>();
        knownBrowser
                .map(browser -> window(keys.get(0), browser))
                .filter(own -> own.remaining(now) <= 0)
                .ifPresent(counters::add);
        if (counters.isEmpty()) {
            // The address first: one that is over its limit must not push names out of the caches.
            AttemptCounter ofAddress =
                    addresses.computeIfAbsent(network, key -> new Window(OF_AN_ADDRESS, ADDRESS_PERIOD));
            if (ofAddress.remaining(now) > 0) {
                return Duration.ofNanos(ofAddress.remaining(now));
            }
            long wait = keys.stream()
                    .mapToLong(key -> remaining(key, network, now))
                    .max()
                    .orElseThrow();
            if (wait > 0) {
                return Duration.ofNanos(wait);
            }
            counters.add(ofAddress);
            keys.forEach(key -> counters.addAll(countersOf(key, network)));
        }
        counters.forEach(counter -> counter.add(now));
        open.put(id, new Open(hash(NameForm.spelling(name)), keys, network, counters));
        return Duration.ZERO;
    }

    /** Creates no counters, since refused attempts are not limited. */
    private long remaining(HashCode name, String network, long now) {
        return Stream.concat(
                        Stream.ofNullable(names.get(name)), Stream.ofNullable(places.get(new NameAt(name, network))))
                .mapToLong(counter -> counter.remaining(now))
                .max()
                .orElse(0);
    }

    private List<AttemptCounter> countersOf(HashCode name, String network) {
        return List.of(window(name, network), names.computeIfAbsent(name, key -> new Backoff()));
    }

    private AttemptCounter window(HashCode name, String place) {
        return places.computeIfAbsent(new NameAt(name, place), key -> new Window(OF_NAME_AND_ADDRESS, PERIOD));
    }

    /**
     * Ends an attempt; does nothing for one that is not open.
     *
     * @param wasWrong whether it keeps counting
     * @param account the account that the name means, if one exists. From now on both count as one name.
     */
    public synchronized void finish(String id, boolean wasWrong, Optional<String> account) {
        Open attempt = open.remove(id);
        if (attempt == null) {
            return;
        }
        account.ifPresent(known ->
                aliases.put(attempt.spelling(), new Alias(attempt.names().get(0), known)));
        if (wasWrong) {
            account.map(AttemptLimits::key)
                    .filter(key -> !attempt.names().contains(key))
                    .ifPresent(key -> countersOf(key, attempt.network()).forEach(counter -> counter.add(clock.read())));
        } else {
            attempt.counters().forEach(AttemptCounter::refund);
        }
    }

    /** Returns the account that a typed name meant in an earlier attempt. */
    public synchronized Optional<String> account(String name) {
        return Optional.ofNullable(aliases.get(hash(NameForm.spelling(name)))).map(Alias::account);
    }

    /** Forgets the failures of an account under all its names, from every address. */
    public synchronized void unlock(String account) {
        List<HashCode> own = keys(account);
        List<HashCode> all = Stream.concat(
                        own.stream(),
                        aliases.values().stream()
                                .filter(alias -> own.contains(key(alias.account())))
                                .map(Alias::name))
                .toList();
        all.forEach(names::remove);
        places.keySet().removeIf(place -> all.contains(place.name()));
    }

    /** Hosts and directories disagree on where the domains of {@code a\b@c\d} end, so both readings count. */
    private List<HashCode> keys(String name) {
        String afterDomain = name.substring(name.indexOf('\\') + 1);
        int at = afterDomain.lastIndexOf('@');
        String ofDirectory = at < 0 ? afterDomain : afterDomain.substring(0, at);
        return Stream.concat(Stream.of(name, ofDirectory), account(name).stream())
                .map(AttemptLimits::key)
                .distinct()
                .toList();
    }

    /** Every spelling that a directory might take for the same account has the same key. */
    private static HashCode key(String name) {
        String letters = Normalizer.normalize(WITHOUT_DOMAIN.user(name), Normalizer.Form.NFKD)
                .toUpperCase(Locale.ROOT);
        return hash(INSIGNIFICANT.matcher(letters).replaceAll(""));
    }

    private static HashCode hash(String text) {
        return Hashing.sha256().hashString(text, StandardCharsets.UTF_8);
    }
}
