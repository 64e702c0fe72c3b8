package io.usher.node.gateway.acme;

import com.google.common.base.Throwables;
import com.google.common.collect.Comparators;
import io.usher.node.acme.AcmeState;
import io.usher.node.acme.AcmeState.Failure;
import io.usher.node.gateway.acme.CertificateIssuer.RenewalWindow;
import io.usher.node.process.DaemonThreads;
import io.usher.node.process.FailureWords;
import io.usher.node.tls.ServerCertificate;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProxySelector;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders the portal's certificate when there is none, and when the CA suggests it, or else after two thirds of its
 * lifetime. The portal serves meanwhile, and picks up the new file by itself.
 */
final class AcmeRenewal implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AcmeRenewal.class);

    /** Setup commands wait for the gateway to notice that they have ended the back-off. */
    private static final Duration TICK = Duration.ofSeconds(2);

    /** Doubles with each failure. Let's Encrypt allows five failed validations an hour. */
    private static final Duration FIRST_PAUSE = Duration.ofMinutes(2);

    private static final Duration LONGEST_PAUSE = Duration.ofHours(4);
    private static final Duration LONGEST_RETRY_AFTER = Duration.ofDays(7);
    private static final int MAX_DOUBLINGS = 10;

    /** Includes the wait for other gateways. */
    private static final Duration ORDER_LIMIT = Duration.ofMinutes(10);

    private static final Duration POLL_LIMIT = Duration.ofSeconds(30);
    private static final Duration DEFAULT_POLL = Duration.ofHours(6);
    private static final Duration SHORTEST_POLL = Duration.ofMinutes(1);
    private static final Duration LONGEST_POLL = Duration.ofDays(1);

    private static final ThreadFactory THREADS = DaemonThreads.numbered("acme");

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(THREADS);
    private final AcmeState state;
    private final CertificateIssuer issuer;
    private final InstantSource clock;

    /** Until then the files need not be read. Also holds back orders while the files cannot be written. */
    private Instant quietUntil = Instant.MIN;

    private Optional<RenewalWindow> window = Optional.empty();
    private Instant nextPoll = Instant.MIN;

    AcmeRenewal(AcmeState state, CertificateIssuer issuer, InstantSource clock) {
        this.state = state;
        this.issuer = issuer;
        this.clock = clock;
    }

    /** Starts in the background. The portal's port must be open already. */
    static AcmeRenewal start(AcmeState state, SiteChallenges challenges, ProxySelector proxy, Duration delay) {
        AcmeOrder order = new AcmeOrder(state.settings(), state.files().acmeAccountKey(), challenges, proxy);
        AcmeRenewal renewal = new AcmeRenewal(state, order, InstantSource.system());
        var _ = renewal.timer.scheduleWithFixedDelay(
                renewal::tick, delay.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
        return renewal;
    }

    void tick() {
        if (clock.instant().isBefore(quietUntil)) {
            return;
        }
        try {
            renewIfDue();
        } catch (IOException | RuntimeException e) {
            quietUntil = clock.instant().plus(LONGEST_PAUSE);
            LOG.error(
                    "cannot use the ACME files in {}: {}; correct this and restart the gateway",
                    state.files().directory(),
                    e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void renewIfDue() throws IOException, InterruptedException {
        Instant now = clock.instant();
        Optional<Failure> failure = state.failure();
        if (failure.filter(last -> last.retry().isAfter(now)).isPresent()) {
            return;
        }
        Optional<ServerCertificate> current = state.certificate();
        if (current.filter(known -> now.isBefore(known.expiry())).isPresent() && !now.isBefore(nextPoll)) {
            poll(current.orElseThrow(), now);
        }
        Optional<Instant> due = current.map(this::renewalTime);
        if (due.filter(now::isBefore).isPresent()) {
            quietUntil = Comparators.min(due.get(), now.plus(Duration.ofMinutes(1)));
            return;
        }
        int count = failure.map(Failure::count).orElse(0) + 1;
        try {
            take(within(ORDER_LIMIT, () -> issuer.order(current)), count);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            failed(count, problem(cause), retryAfter(cause));
        } catch (TimeoutException e) {
            failed(count, "the order took longer than " + ORDER_LIMIT.toMinutes() + " minutes", Instant.MIN);
        }
    }

    /** After a failure the latest window stays in force. */
    private void poll(ServerCertificate current, Instant now) throws InterruptedException {
        nextPoll = now.plus(DEFAULT_POLL);
        try {
            window = within(POLL_LIMIT, () -> issuer.renewalWindow(current));
            Instant wanted = window.flatMap(RenewalWindow::askAgain).orElse(nextPoll);
            nextPoll = Comparators.max(now.plus(SHORTEST_POLL), Comparators.min(wanted, now.plus(LONGEST_POLL)));
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "cannot get renewal information for {}: {}",
                    state.settings().order(),
                    problem(e.getCause() == null ? e : e.getCause()));
        }
    }

    /**
     * The serial number picks the time in the window, so that gateways differ and a restart changes nothing. A quarter
     * of the lifetime is always left for retries.
     */
    private Instant renewalTime(ServerCertificate current) {
        X509Certificate leaf = current.chain().get(0);
        Duration lifetime = Duration.between(leaf.getNotBefore().toInstant(), current.expiry());
        return window.map(suggested -> {
                    long seconds = Math.max(
                            1,
                            Duration.between(suggested.start(), suggested.end()).toSeconds());
                    Instant picked = suggested
                            .start()
                            .plusSeconds(Math.floorMod(leaf.getSerialNumber().longValue(), seconds));
                    return Comparators.min(picked, current.expiry().minus(lifetime.dividedBy(4)));
                })
                .orElseGet(current::renewalTime);
    }

    /** On a thread of its own, since the library waits without limit for the rest of a response. */
    private static <T> T within(Duration limit, Callable<T> call)
            throws ExecutionException, TimeoutException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(call);
        THREADS.newThread(task).start();
        try {
            return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            task.cancel(true);
        }
    }

    private void take(ServerCertificate issued, int count) throws IOException {
        state.save(issued);
        window = Optional.empty();
        // A CA that calls every certificate overdue must not cause a stream of orders.
        nextPoll = clock.instant().plus(DEFAULT_POLL);
        if (!issued.renewalTime().isAfter(clock.instant())) {
            failed(count, "the new certificate is already due for renewal; check this machine's clock", Instant.MIN);
            return;
        }
        state.forgetFailure();
        LOG.info(
                "got a certificate for {}; it expires at {} and is renewed at about {}",
                state.settings().order(),
                issued.expiry(),
                issued.renewalTime());
    }

    private void failed(int count, String problem, Instant notBefore) throws IOException {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(count - 1, MAX_DOUBLINGS));
        Instant retry = Comparators.max(
                now.plus(Comparators.min(pause, LONGEST_PAUSE)),
                Comparators.min(notBefore, now.plus(LONGEST_RETRY_AFTER)));
        Failure failure = new Failure(count, clock.instant(), retry, problem);
        LOG.warn(
                "cannot get a certificate for {}: {}; the portal keeps {}; next attempt at {}",
                state.settings().order(),
                failure.problem(),
                state.certificate()
                        .map(ServerCertificate::expiry)
                        .filter(now::isBefore)
                        .map(expiry -> "its certificate, which expires at " + expiry)
                        .orElse("serving without one from that CA"),
                retry);
        state.save(failure);
    }

    private static Instant retryAfter(Throwable cause) {
        return cause instanceof AcmeRateLimitedException limited
                ? limited.getRetryAfter().orElse(Instant.MIN)
                : Instant.MIN;
    }

    /** The library says only "Network error", and the JDK's exceptions below it often have no message. */
    private static String problem(Throwable failure) {
        if (failure instanceof AcmeRateLimitedException) {
            return "the CA's rate limit is reached (" + failure.getMessage() + "); each gateway orders its own"
                    + " certificate, so with many gateways, install one certificate on all of them";
        }
        if (!(failure instanceof AcmeNetworkException)) {
            return failure.getMessage() == null ? FailureWords.of(failure) : failure.getMessage();
        }
        Throwable root = Throwables.getRootCause(failure);
        String why = root.getMessage() == null ? FailureWords.of(root) : root.getMessage();
        if (root instanceof UnresolvedAddressException) {
            return "cannot resolve the CA's host name";
        } else if (failure.getCause() instanceof ConnectException) {
            return "cannot connect to the CA";
        } else if (failure.getCause() instanceof SSLHandshakeException) {
            return "TLS with the CA failed (" + why + "); a private CA needs --acme-ca or portal.acme.ca";
        }
        return "the connection to the CA failed: " + why;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
