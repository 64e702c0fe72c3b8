package io.usher.node.portal;

import com.google.common.base.Ticker;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.usher.core.model.security.NameForm;
import io.usher.node.gateway.NamedUsers;
import java.net.InetAddress;
import java.text.Normalizer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the guessing of passwords, for each name and for each address. An attempt counts from its beginning, so that
 * many at once gain nothing, and is given back unless the password was wrong. Thread-safe.
 */
final class AttemptLimits {
    static final int OF_A_NAME = 5;
    /** Enough for the typing mistakes of an office behind one router, and for its logons in flight. */
    static final int OF_AN_ADDRESS = 100;

    static final Duration WINDOW = Duration.ofMinutes(5);
    private static final int REMEMBERED = 100_000;

    private final LoadingCache<String, AtomicInteger> names;
    private final LoadingCache<String, AtomicInteger> addresses;

    /** An attempt that counts. */
    record Attempt(AtomicInteger ofName, AtomicInteger ofAddress) {

        void giveBack() {
            ofName.decrementAndGet();
            ofAddress.decrementAndGet();
        }
    }

    AttemptLimits(Ticker clock) {
        this.names = counters(clock);
        this.addresses = counters(clock);
    }

    private static LoadingCache<String, AtomicInteger> counters(Ticker clock) {
        return CacheBuilder.newBuilder()
                .ticker(clock)
                .expireAfterWrite(WINDOW)
                .maximumSize(REMEMBERED)
                .build(CacheLoader.from(() -> new AtomicInteger()));
    }

    /**
     * Counts an attempt.
     *
     * @throws PortalException if the name or the address has had too many
     */
    synchronized Attempt begin(String name, InetAddress client) {
        // The address first: one that is over its limit must not push names out of the cache.
        AtomicInteger ofAddress = addresses.getUnchecked(NamedUsers.network(client));
        requireBelow(ofAddress, OF_AN_ADDRESS);
        AtomicInteger ofName = names.getUnchecked(account(name));
        requireBelow(ofName, OF_A_NAME);
        ofAddress.incrementAndGet();
        ofName.incrementAndGet();
        return new Attempt(ofName, ofAddress);
    }

    private static void requireBelow(AtomicInteger attempts, int limit) {
        if (attempts.get() >= limit) {
            throw new PortalException(
                    429,
                    "too_many_attempts",
                    "too many wrong passwords; try again in " + WINDOW.toMinutes() + " minutes");
        }
    }

    /** Every spelling that a directory might take for the same account counts as one name. */
    private static String account(String name) {
        String local = name.substring(name.indexOf('\\') + 1).replaceFirst("@.*", "");
        return NameForm.lowerCase(Normalizer.normalize(local, Normalizer.Form.NFKD))
                .replaceAll("[^\\p{L}\\p{N}._-]", "");
    }
}
