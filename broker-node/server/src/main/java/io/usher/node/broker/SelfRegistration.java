package io.usher.node.broker;

import io.usher.core.command.Command;
import io.usher.core.command.KeepWaiting;
import io.usher.core.command.RegisterBroker;
import io.usher.core.command.SetLogTime;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers this broker's address, ticket key and version with its site. Checks periodically, so that neither an
 * election nor a restored snapshot leaves the site without them. Waits until the site is founded, whose feature level
 * decides which of them are kept. A new broker waits until it belongs to the group, so that it can say whether it has a
 * vote.
 *
 * <p>Also makes sure that this broker knows the log time of the site. A broker that has started or was cut off applies
 * entries of unknown age, and would go by its own clock if it became the primary. So it writes an entry as soon as it
 * has caught up, which takes a moment and blocks nothing. Thread-safe.
 */
final class SelfRegistration {

    private static final Duration TIME = Duration.ofSeconds(5);
    /** Log time that is less ahead heals within minutes. */
    private static final Duration AHEAD = Duration.ofSeconds(30);

    /** Changes nothing: only the log time of its entry counts. */
    private static final Command NOTHING_NEW = new KeepWaiting(List.of());

    /** A check asks a majority of the site, which is the most costly thing that an idle broker does. */
    static final int TICKS_WHEN_SETTLED = 5;

    private static final Logger LOG = LoggerFactory.getLogger(SelfRegistration.class);

    private final ReplicatedBroker broker;
    private final Supplier<GroupMembers> members;
    private final BooleanSupplier isLed;
    private final RegisterBroker self;
    private final AtomicBoolean busy = new AtomicBoolean();
    /** Whether an entry was written since this broker last rejoined the group. */
    private volatile boolean hasTime;

    private int ticks;

    /**
     * @param members members of the group as far as this broker knows
     * @param isLed whether this broker knows a primary
     */
    SelfRegistration(
            ReplicatedBroker broker, Supplier<GroupMembers> members, BooleanSupplier isLed, RegisterBroker self) {
        this.broker = broker;
        this.members = members;
        this.isLed = isLed;
        this.self = self;
    }

    /** Checks once, unless the previous check is still running; more rarely while the broker follows its site. */
    void tick() {
        ticks = (ticks + 1) % TICKS_WHEN_SETTLED;
        if (broker.isUnsureOfLogTime()) {
            hasTime = false;
        }
        if (ticks != 0 && hasTime && isLed.getAsBoolean()) {
            return;
        }
        GroupMembers group = members.get();
        boolean isMember = !group.voters().isEmpty() && group.find(self.id()).isPresent();
        if (isMember && busy.compareAndSet(false, true)) {
            RegisterBroker entry = self.withStandby(group.isStandby(self.id()));
            propose(view -> missing(view, entry)).whenComplete((done, failure) -> {
                hasTime = failure == null && (hasTime || done);
                busy.set(false);
                if (failure != null) {
                    LOG.debug("this broker was not registered and will try again", failure);
                }
            });
        }
    }

    private Optional<Command> missing(BrokerView view, RegisterBroker entry) {
        if (view.site().isEmpty()) {
            return Optional.empty();
        }
        LogTime clock = new LogTime(System.currentTimeMillis());
        // A restored site has no brokers yet. Each of them restores by itself, so only the log can correct its time.
        if (view.brokers().isEmpty() && view.now().isAfter(clock.plus(AHEAD))) {
            return Optional.of(new SetLogTime(clock));
        }
        if (!isKnown(view)) {
            return Optional.of(entry);
        }
        return hasTime ? Optional.empty() : Optional.of(NOTHING_NEW);
    }

    private CompletionStage<Boolean> propose(Function<BrokerView, Optional<Command>> missing) {
        Deadline deadline = Deadline.after(TIME);
        return broker.read(Freshness.LINEARIZABLE, deadline, missing)
                .thenCompose(found -> found.value()
                        .map(command -> submit(command, deadline))
                        .orElseGet(() -> CompletableFuture.completedFuture(false)));
    }

    private CompletionStage<Boolean> submit(Command command, Deadline deadline) {
        RequestId request = new RequestId(UUID.randomUUID().toString());
        return broker.submit(new Submission(command, Optional.of(request), deadline))
                .thenApply(committed -> {
                    LOG.info("wrote {} at {} of the log", command.getClass().getSimpleName(), committed.position());
                    return true;
                });
    }

    private boolean isKnown(BrokerView view) {
        return view.broker(self.id()).filter(this::isSelf).isPresent();
    }

    private boolean isSelf(BrokerProfile profile) {
        return profile.apiAddress().equals(self.apiAddress())
                && profile.ticketKey().equals(self.ticketKey())
                && profile.version().equals(self.version());
    }
}
