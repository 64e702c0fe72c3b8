package io.usher.node.api.call;

import com.google.common.cache.CacheBuilder;
import com.google.common.net.InetAddresses;
import io.usher.node.api.error.ApiException;
import io.usher.proto.v1.ErrorReason;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;

/**
 * Limits how fast one account can make this broker write to the log. Decisions, remembered answers and the access
 * record are shared, so one user could otherwise push out everyone else's. Charge only an account that the caller has
 * authenticated, or strangers could use up its quota. Thread-safe.
 */
public final class AccountQuotas {
    private static final int MAX_BUCKETS = 100_000;

    /** Each has its own token bucket, so that a person with a stolen password cannot keep its owner from working. */
    public enum Quota {
        /** Sign-ins and steps of the second factor from one client address. */
        SIGN_INS_FROM_ADDRESS(120, Duration.ofSeconds(2)),
        /** The same from all addresses. One address cannot use it up. */
        SIGN_INS(360, Duration.ofMillis(500)),
        /** Requests for a session, including the reconnect after each resize of a tab. */
        ASSIGNMENTS(120, Duration.ofSeconds(2)),
        LOGONS(120, Duration.ofSeconds(2)),
        LOG_OFFS(30, Duration.ofSeconds(10)),
        /** Of one assignment. Its gateway and its page both report, and ask again while the session ends. */
        LOGON_REPORTS(10, Duration.ofMinutes(1)),
        CERTIFICATES(30, Duration.ofMinutes(10));

        private final int burst;
        private final Duration interval;

        Quota(int burst, Duration interval) {
            this.burst = burst;
            this.interval = interval;
        }

        /** Returns how many requests are allowed at once. */
        public int burst() {
            return burst;
        }
    }

    /** A request that was counted. */
    public interface Charge {
        void refund();
    }

    private record Key(Quota quota, String account) {}

    /** @param refillMillis how long the bucket needed at that time to become full again */
    private record Bucket(long timeMillis, long refillMillis) {}

    private final InstantSource clock;
    private final Map<Key, Bucket> buckets = CacheBuilder.newBuilder()
            .maximumSize(MAX_BUCKETS)
            .<Key, Bucket>build()
            .asMap();

    AccountQuotas(InstantSource clock) {
        this.clock = clock;
    }

    /** Counts a request, or refuses it with an {@link ApiException}. */
    public Charge charge(Quota quota, String account) {
        if (!tryCharge(quota, account)) {
            throw ApiException.of(ErrorReason.ERROR_REASON_TOO_MANY_REQUESTS);
        }
        return () -> refund(new Key(quota, account));
    }

    private synchronized void refund(Key key) {
        long cost = key.quota().interval.toMillis();
        buckets.computeIfPresent(
                key, (same, bucket) -> new Bucket(bucket.timeMillis(), Math.max(0, bucket.refillMillis() - cost)));
    }

    /** Counts a step of signing in, or refuses it. */
    public Charge chargeSignIn(String account, String clientAddress) {
        // Portals spell an IPv6 address in two ways.
        String address = InetAddresses.isInetAddress(clientAddress)
                ? InetAddresses.forString(clientAddress).getHostAddress()
                : "";
        Charge fromAddress = charge(Quota.SIGN_INS_FROM_ADDRESS, address + " " + account);
        Charge fromAll = charge(Quota.SIGN_INS, account);
        return () -> {
            fromAddress.refund();
            fromAll.refund();
        };
    }

    /** Counts a request if the quota allows it, and returns whether it does. */
    public synchronized boolean tryCharge(Quota quota, String account) {
        Key key = new Key(quota, account);
        long now = clock.millis();
        Bucket before = buckets.getOrDefault(key, new Bucket(now, 0));
        // The clock may have been set back.
        long elapsed = Math.max(0, now - before.timeMillis());
        long refill = Math.max(0, before.refillMillis() - elapsed);
        long cost = quota.interval.toMillis();
        boolean isAllowed = refill + cost <= quota.burst * cost;
        buckets.put(key, new Bucket(now, isAllowed ? refill + cost : refill));
        return isAllowed;
    }
}
