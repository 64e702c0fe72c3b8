package io.usher.node.api.enrollment;

import com.google.common.base.Splitter;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.usher.core.command.Refusal.Detail;
import io.usher.node.api.error.ApiException;
import io.usher.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits how many invalid join tokens one address may present. Secrets are too long to be guessed: this protects the
 * broker from the work. Thread-safe.
 */
final class JoinAttemptLimit {

    /** High enough for the typos of several people who set up machines behind one NAT. */
    private static final int MAX = 20;

    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final int ADDRESSES = 10_000;

    private final Cache<String, AtomicInteger> found = CacheBuilder.newBuilder()
            .expireAfterWrite(PERIOD)
            .maximumSize(ADDRESSES)
            .build();

    /** Refuses an address that has shown too many. */
    void requireFew(String address) {
        AtomicInteger wrong = found.getIfPresent(network(address));
        if (wrong != null && wrong.get() >= MAX) {
            throw ApiException.of(ErrorReason.ERROR_REASON_TOO_MANY_ATTEMPTS, new Detail("address", address));
        }
    }

    void add(String address) {
        found.asMap()
                .computeIfAbsent(network(address), network -> new AtomicInteger())
                .incrementAndGet();
    }

    /** One machine may use all addresses of an IPv6 network of 64 bits. */
    private static String network(String address) {
        List<String> groups = Splitter.on(':').splitToList(address);
        return groups.size() == 8 ? String.join(":", groups.subList(0, 4)) : address;
    }
}
