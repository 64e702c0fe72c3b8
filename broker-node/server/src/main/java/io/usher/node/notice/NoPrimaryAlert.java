package io.usher.node.notice;

import io.usher.node.api.NotificationMessages;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies administrators when this broker knows of no primary, and when it knows one again. Without a primary nothing
 * is written into the log, so each broker notifies by itself, and forgets the alert when its process ends. Repeats a
 * notification until it is delivered. Ticked by one thread.
 */
public final class NoPrimaryAlert {

    /** An election takes about a second; a longer outage does not end by itself. */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofSeconds(30);
    private static final Logger LOG = LoggerFactory.getLogger(NoPrimaryAlert.class);

    private final BooleanSupplier hasPrimary;
    private final NotificationMessages messages;
    private final ExternalReceivers outside;
    private final Clock clock;
    private final LongSupplier nanoTime;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile Optional<Beginning> since = Optional.empty();
    private volatile boolean isAlertSent;
    private volatile Optional<Long> pausedUntil = Optional.empty();

    /** @param nanos time of the monotonic clock */
    private record Beginning(Instant time, long nanos) {}

    /**
     * Sends nothing before the first tick.
     *
     * @param hasPrimary whether this broker knows of a primary, or needs none
     * @param clock for the times in messages; it may jump
     * @param nanoTime a monotonic clock, in nanoseconds
     */
    public NoPrimaryAlert(
            BooleanSupplier hasPrimary,
            NotificationMessages messages,
            ExternalReceivers outside,
            Clock clock,
            LongSupplier nanoTime) {
        this.hasPrimary = hasPrimary;
        this.messages = messages;
        this.outside = outside;
        this.clock = clock;
        this.nanoTime = nanoTime;
    }

    /** Checks once, unless the last attempt is still in progress. */
    public void tick() {
        if (busy.get()) {
            return;
        }
        long now = nanoTime.getAsLong();
        boolean isOver = hasPrimary.getAsBoolean();
        if (isOver && !isAlertSent) {
            since = Optional.empty();
            return;
        }
        Beginning beginning = since.orElseGet(() -> new Beginning(clock.instant(), now));
        since = Optional.of(beginning);
        boolean isDue = isOver || (!isAlertSent && now - beginning.nanos() >= TIMEOUT.toNanos());
        if (isDue && pausedUntil.filter(until -> until - now > 0).isEmpty()) {
            tell(messages.ofNoPrimary(beginning.time(), isOver, clock.instant()), isOver);
        }
    }

    private void tell(NotificationMessages.Message message, boolean isOver) {
        busy.set(true);
        pausedUntil = Optional.of(nanoTime.getAsLong() + PAUSE.toNanos());
        var _ = CompletableFuture.supplyAsync(() -> outside.receiver().tell(message), outside.threads())
                .whenComplete((problem, failure) -> {
                    if (failure != null) {
                        LOG.warn("notification {} was not delivered", message.id(), failure);
                    } else if (problem.isPresent()) {
                        LOG.warn("notification {} was not delivered: {}", message.id(), problem.get());
                    } else {
                        LOG.info("notification {} was delivered", message.id());
                        isAlertSent = !isOver;
                        pausedUntil = Optional.empty();
                        if (isOver) {
                            // The primary may be gone again by now; that is a new alert.
                            since = Optional.empty();
                        }
                    }
                    busy.set(false);
                });
    }
}
