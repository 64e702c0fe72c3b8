package io.usher.node.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.ParseException;
import io.usher.node.process.DaemonThreads;
import java.io.IOException;
import java.net.ProxySelector;
import java.time.Clock;
import java.time.Instant;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks tokens of one issuer. Fetches its keys in the background: when the broker starts, every five minutes, and when
 * no known key matches a token, at most every two seconds. Thread-safe; checking never blocks.
 */
public final class OidcTokens implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OidcTokens.class);

    private static final long REFRESH_SECONDS = 300;

    /** Limits the requests to the issuer that forged keys and signatures can cause. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final OidcSettings settings;
    private final Provider source;
    private final Clock clock;
    private final AtomicBoolean isUnderWay = new AtomicBoolean();
    private final ScheduledExecutorService thread = DaemonThreads.timer("oidc-keys");

    private volatile TokenCheck check;
    private volatile boolean isReached;
    private volatile long fetchedNanos;

    private OidcTokens(OidcSettings settings, Provider source, Clock clock) {
        this.settings = settings;
        this.source = source;
        this.clock = clock;
        this.check = new TokenCheck(settings, new JWKSet());
    }

    /**
     * Starts to fetch the keys.
     *
     * @throws IOException if the issuer's CA file cannot be read, or its address is not safe
     */
    public static OidcTokens start(OidcSettings settings, Clock clock, ProxySelector proxy) throws IOException {
        Provider.requireSafe(settings.issuer());
        OidcTokens tokens = new OidcTokens(settings, new Provider(settings, Provider.TIME, proxy), clock);
        tokens.isUnderWay.set(true);
        // Exceptions of the task are logged there.
        var _ = tokens.thread.scheduleWithFixedDelay(tokens::fetch, 0, REFRESH_SECONDS, TimeUnit.SECONDS);
        return tokens;
    }

    /**
     * Returns the holder of a token.
     *
     * @throws TokenException when the token is not valid, or its key is not known yet
     */
    public TokenHolder holder(String token) throws TokenException {
        TokenCheck present = check;
        if (present.lacksKeyOf(token)) {
            throw unknownKey();
        }
        try {
            return present.check(token, clock.instant());
        } catch (TokenException e) {
            throw e.isTemporary() ? unknownKey() : e;
        }
    }

    private TokenException unknownKey() {
        boolean mayBecomeKnown = isUnderWay.get() || !isReached || System.nanoTime() - fetchedNanos > PAUSE_NANOS;
        fetchSoon();
        return new TokenException(
                mayBecomeKnown
                        ? "the keys of " + settings.issuer() + " are being fetched"
                        : "the token is signed by a key that " + settings.issuer() + " does not have",
                mayBecomeKnown);
    }

    /** Whether the token of a user who was let in is no longer valid. */
    public boolean isOver(Instant expires) {
        return !clock.instant().isBefore(expires);
    }

    private void fetchSoon() {
        boolean isDue = System.nanoTime() - fetchedNanos > PAUSE_NANOS;
        if (isDue && isUnderWay.compareAndSet(false, true)) {
            thread.execute(this::fetch);
        }
    }

    private void fetch() {
        try {
            JWKSet keys = source.fetchKeys();
            check = new TokenCheck(settings, keys);
            if (!isReached) {
                LOG.info("accepting tokens from {} ({} keys)", settings.issuer(), keys.size());
            }
            isReached = true;
        } catch (IOException | ParseException | RuntimeException e) {
            isReached = false;
            LOG.warn("cannot fetch the keys of {}: {}; keeping the known keys", settings.issuer(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            fetchedNanos = System.nanoTime();
            isUnderWay.set(false);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
