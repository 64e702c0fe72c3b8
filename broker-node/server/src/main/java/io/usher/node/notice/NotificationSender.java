package io.usher.node.notice;

import io.usher.core.command.RecordDelivery;
import io.usher.core.forecast.ConditionNow;
import io.usher.core.model.LogPosition;
import io.usher.core.model.RequestId;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.state.BrokerView;
import io.usher.node.api.NotificationMessages;
import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the notifications of the site while this broker leads, and repeats each until it is delivered or the site
 * abandons it. A notification that fails delays no other, except its own resolution. The result of each attempt is
 * written into the log, so that the next primary continues from there. If a primary fails between the delivery and the
 * log entry, its successor delivers the notification again, with the same id. Thread-safe.
 */
public final class NotificationSender {

    private static final Duration TIME = Duration.ofSeconds(5);
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(2);

    /**
     * Hosts that fail together are detected as lost one after the other; after this delay one notification names them
     * all.
     */
    static final Duration SETTLING = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(NotificationSender.class);

    private final ReplicatedBroker broker;
    private final BooleanSupplier leading;
    private final NotificationMessages messages;
    private final ExternalReceivers outside;
    private final LongSupplier nanoTime;
    private final AtomicBoolean busy = new AtomicBoolean();

    /** The time at which each undelivered notification is due, by the monotonic clock. */
    private final Map<LogPosition, Long> due = new ConcurrentHashMap<>();

    private volatile Optional<Long> pausedUntil = Optional.empty();

    /** A notification, the present state of its condition, and the resolution that waits for its delivery. */
    private record News(Notification notification, ConditionNow present, Optional<Notification> resolution) {}

    /**
     * Delivers nothing before the first tick.
     *
     * @param leading whether this broker leads
     * @param nanoTime a monotonic clock, in nanoseconds
     */
    public NotificationSender(
            ReplicatedBroker broker,
            BooleanSupplier leading,
            NotificationMessages messages,
            ExternalReceivers outside,
            LongSupplier nanoTime) {
        this.broker = broker;
        this.leading = leading;
        this.messages = messages;
        this.outside = outside;
        this.nanoTime = nanoTime;
    }

    /** Delivers the next notification if one is due, unless the last attempt is still in progress. */
    public void tick() {
        if (!leading.getAsBoolean()) {
            pausedUntil = Optional.empty();
            due.clear();
        } else if (!isPausing() && busy.compareAndSet(false, true)) {
            read(Freshness.STALE, view -> next(view).isPresent())
                    // An isolated primary may have been replaced without knowing it yet.
                    .thenCompose(isAny -> isAny
                            ? read(Freshness.LINEARIZABLE, this::news)
                            : CompletableFuture.completedFuture(Optional.<News>empty()))
                    .thenCompose(found -> found.filter(news -> leading.getAsBoolean())
                            .map(this::deliver)
                            .orElseGet(() -> CompletableFuture.completedFuture(null)))
                    .whenComplete((done, failure) -> {
                        busy.set(false);
                        if (failure != null) {
                            pausedUntil = Optional.of(nanoTime.getAsLong() + SHORTEST_PAUSE.toNanos());
                            LOG.info("notifications were not delivered this time: {}", failure.getMessage());
                        }
                    });
        }
    }

    private boolean isPausing() {
        return pausedUntil.filter(until -> until - nanoTime.getAsLong() > 0).isPresent();
    }

    private <T> CompletionStage<T> read(Freshness freshness, Function<BrokerView, T> question) {
        return broker.read(freshness, Deadline.after(TIME), question).thenApply(found -> found.value());
    }

    private Optional<News> news(BrokerView view) {
        return next(view).map(next -> new News(next, ConditionNow.of(view, next.condition()), resolution(view, next)));
    }

    private static Optional<Notification> resolution(BrokerView view, Notification problem) {
        return view.notifications().latest().stream()
                .filter(other -> other.isResolution() && other.incident().equals(problem.position()))
                .findFirst();
    }

    /**
     * A notification that was never tried goes first, so that it does not wait for a receiver that is slow to refuse
     * others.
     */
    private Optional<Notification> next(BrokerView view) {
        Map<LogPosition, Notification> pending = view.notifications().latest().stream()
                .filter(Notification::isPending)
                .collect(Collectors.toMap(Notification::position, Function.identity(), (a, b) -> a, TreeMap::new));
        due.keySet().retainAll(pending.keySet());
        return pending.values().stream()
                // A message that a problem is resolved means nothing to people who were not told of the problem.
                .filter(notification -> !notification.isResolution() || !pending.containsKey(notification.incident()))
                .filter(this::isDue)
                .min(Comparator.comparing(
                        notification -> notification.delivery().attempts() > 0));
    }

    private boolean isDue(Notification notification) {
        long now = nanoTime.getAsLong();
        return due.computeIfAbsent(
                                notification.position(),
                                position -> now + firstPause(notification).toNanos())
                        - now
                <= 0;
    }

    private static Duration firstPause(Notification notification) {
        NotificationMeasure measure = notification.condition().measure();
        boolean mayGrow = measure.countsHosts()
                && !notification.isResolution()
                && notification.delivery().attempts() == 0;
        return mayGrow ? SETTLING : Duration.ZERO;
    }

    private CompletionStage<Void> deliver(News news) {
        Notification notification = news.notification();
        Message message = messages.of(notification, news.present());
        // Logs the result as well, in case the site cannot record it.
        pause(notification, LONGEST_PAUSE);
        return CompletableFuture.supplyAsync(() -> tell(message, news), outside.threads())
                .thenCompose(problem -> {
                    if (problem.isPresent()) {
                        pause(notification, pauseAfter(notification.delivery().attempts() + 1));
                        LOG.warn("notification {} was not delivered: {}", message.id(), problem.get());
                    } else {
                        LOG.info("notification {} was delivered", message.id());
                    }
                    return record(notification, problem);
                });
    }

    private Optional<String> tell(Message message, News news) {
        Receiver receiver = outside.receiver();
        Optional<String> problem = receiver.tell(message);
        if (problem.isPresent()) {
            news.resolution().ifPresent(over -> receiver.resolveEarly(message, messages.of(over, news.present())));
        }
        return problem;
    }

    private void pause(Notification notification, Duration pause) {
        due.put(notification.position(), nanoTime.getAsLong() + pause.toNanos());
    }

    private CompletionStage<Void> record(Notification notification, Optional<String> problem) {
        RecordDelivery command = new RecordDelivery(notification.position(), problem.orElse(""));
        RequestId request = new RequestId(UUID.randomUUID().toString());
        return broker.submit(new Submission(command, Optional.of(request), Deadline.after(TIME)))
                .thenAccept(committed -> LOG.debug("noted at {}", committed.position()));
    }

    /** The delay doubles after each attempt. */
    static Duration pauseAfter(int attempts) {
        Duration pause = SHORTEST_PAUSE.multipliedBy(1L << Math.min(attempts - 1, 10));
        return pause.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause;
    }
}
