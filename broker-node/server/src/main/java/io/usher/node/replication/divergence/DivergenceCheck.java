package io.usher.node.replication.divergence;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.condition.Problem;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Fingerprint;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerLink;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the state of this broker with that of the voters: when it starts, when it has been without a primary, and
 * periodically. Each broker judges only itself, and stops only on proof: an answer that is missing, late or from
 * another release proves nothing. Thread-safe.
 */
public final class DivergenceCheck {

    public static final Duration TICK = Duration.ofSeconds(1);

    static final Duration INTERVAL = Duration.ofSeconds(30);

    /** The digest of a large site takes seconds, so the pause is at least this many times as long. */
    private static final int PAUSE_PER_COST = 200;

    /** The same for the pause after a round in which too few brokers were at the same revision. */
    private static final int RETRY_PER_COST = 20;

    /** Also for a digest during which the process was suspended. */
    private static final Duration MAX_COST = Duration.ofSeconds(5);

    /** A failover takes less, and has enough to do. */
    private static final int TICKS_AWAY = 3;

    private static final Duration TIME = Duration.ofSeconds(30);

    /** Reads wait for the first comparison, so a voter that hangs gets less time. */
    private static final Duration FIRST_TIME = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(DivergenceCheck.class);

    private final Group group;
    private final OwnFingerprints own;
    private final PeerLink link;
    private final Consumer<String> stop;
    private final LongSupplier nanoTime;

    private volatile boolean hasDiverged;

    // All guarded by this.
    private final Set<BrokerId> differing = new TreeSet<>();
    private long appliedBefore;
    private int ticksWithoutPrimary;
    private boolean isBusy;
    private long dueAt;
    private Duration retry = TICK;

    /**
     * The Raft group as this broker knows it.
     *
     * @param id of the group
     */
    public record Group(
            String id, BrokerId self, Supplier<GroupMembers> members, Supplier<Optional<BrokerId>> primary) {}

    /**
     * The first comparison is due at once.
     *
     * @param stop receives the reason why this broker must not serve any more, with the recovery
     */
    public DivergenceCheck(
            Group group, OwnFingerprints own, PeerLink link, Consumer<String> stop, LongSupplier nanoTime) {
        this.group = group;
        this.own = own;
        this.link = link;
        this.stop = why -> {
            hasDiverged = true;
            stop.accept(why);
        };
        this.nanoTime = nanoTime;
        this.appliedBefore = own.applied();
        this.dueAt = nanoTime.getAsLong();
    }

    /** Begins a comparison if one is due. Does not wait for it, and does not throw. */
    public synchronized void tick() {
        long applied = own.applied();
        // All brokers must be asked before they pass the revision: on a busy site it lies one tick ahead.
        long revision = applied + (applied - appliedBefore);
        appliedBefore = applied;
        if (group.primary().get().isEmpty()) {
            if (++ticksWithoutPrimary >= TICKS_AWAY) {
                dueAt = nanoTime.getAsLong();
                retry = TICK;
            }
            return;
        }
        ticksWithoutPrimary = 0;
        // The others have no digest of a past revision, and this broker's own would slow its catching up down.
        if (!isBusy && applied >= 0 && nanoTime.getAsLong() - dueAt >= 0 && !own.isCatchingUp()) {
            isBusy = true;
            compare(applied, revision, TIME, () -> {}).thenAccept(this::schedule);
        }
    }

    /** Compares at once, for {@link FirstComparison}. Does not wait for further voters when a majority agrees. */
    public CompletionStage<FirstComparison.Verdict> compareNow(long revision) {
        CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
        compare(own.applied(), revision, FIRST_TIME, () -> confirmed.complete(true))
                .thenAccept(confirmed::complete);
        return confirmed.thenApply(isConfirmed -> {
            if (hasDiverged) {
                return FirstComparison.Verdict.DIVERGED;
            }
            return isConfirmed ? FirstComparison.Verdict.CONFIRMED : FirstComparison.Verdict.INCONCLUSIVE;
        });
    }

    /**
     * Completes with whether a majority has the state of this broker.
     *
     * @param confirmed is called as soon as the answers so far show that
     */
    private CompletionStage<Boolean> compare(long applied, long revision, Duration time, Runnable confirmed) {
        return CompletableFuture.completedFuture(group.members().get())
                .thenCompose(members -> compare(members, applied, revision, time, confirmed))
                .exceptionally(failure -> {
                    LOG.warn("cannot compare the state with that of the other brokers", failure);
                    return false;
                });
    }

    private CompletionStage<Boolean> compare(
            GroupMembers members, long applied, long revision, Duration time, Runnable confirmed) {
        Map<BrokerId, CompletableFuture<Optional<Fingerprint>>> asked = new HashMap<>();
        for (Peer voter : members.voters()) {
            if (!voter.id().equals(group.self())) {
                asked.put(
                        voter.id(), answer(voter, link.fingerprint(voter, group.id(), revision, Deadline.after(time))));
            }
        }
        if (asked.isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        int majority = members.voters().size() / 2 + 1;
        int needed = majority - (members.isVoter(group.self()) ? 1 : 0);
        return own.fingerprint(revision).thenCompose(mine -> {
            Supplier<Comparison> soFar = () -> new Comparison(mine, answered(asked), majority);
            for (CompletionStage<?> answer : asked.values()) {
                answer.thenRun(() -> {
                    if (soFar.get().agreeing().size() >= needed) {
                        confirmed.run();
                    }
                });
            }
            return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                    .thenCompose(all -> {
                        Comparison found = soFar.get();
                        judge(found, revision);
                        return checkNotAhead(members, found, applied)
                                .thenApply(checked -> found.agreeing().size() >= needed);
                    });
        });
    }

    private static Map<BrokerId, Fingerprint> answered(Map<BrokerId, CompletableFuture<Optional<Fingerprint>>> asked) {
        Map<BrokerId, Fingerprint> others = new HashMap<>();
        asked.forEach((id, answer) -> answer.getNow(Optional.empty()).ifPresent(found -> others.put(id, found)));
        return others;
    }

    private void judge(Comparison found, long revision) {
        synchronized (this) {
            found.agreeing().forEach(differing::remove);
            if (differing.addAll(found.differing()) && found.outvoting().isEmpty()) {
                LOG.error("at revision {}, {}", revision, warning(differing));
            }
        }
        found.outvoting()
                .ifPresent(majority -> stop.accept(withRecovery("at revision " + revision + " the state of broker "
                        + group.self() + " differs from that of " + majority)));
    }

    /**
     * The others may never come to the revision of this broker. But a confirmed primary has committed every entry that
     * any broker had applied before the question.
     */
    private CompletionStage<Void> checkNotAhead(GroupMembers members, Comparison found, long applied) {
        // A primary that has answered is of this Raft group.
        Optional<Peer> primary = group.primary()
                .get()
                .filter(id -> Fingerprint.UNKNOWN.equals(found.others().get(id)))
                .flatMap(members::find);
        if (primary.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return answer(primary.get(), link.readIndex(primary.get(), Deadline.after(TIME)))
                .thenAccept(index -> index.filter(committed -> committed < applied)
                        .ifPresent(committed -> stop.accept(withRecovery("broker " + group.self()
                                + " has applied revision " + applied + ", but the primary "
                                + primary.get().id() + " and its majority have committed only " + committed))));
    }

    private static <T> CompletableFuture<Optional<T>> answer(Peer other, CompletionStage<T> call) {
        return call.thenApply(Optional::of)
                .exceptionally(failure -> {
                    LOG.debug("cannot compare the state with that of broker={}", other.id(), failure);
                    return Optional.empty();
                })
                .toCompletableFuture();
    }

    private synchronized void schedule(boolean isConfirmed) {
        retry = isConfirmed ? TICK : Collections.min(List.of(retry.multipliedBy(2), INTERVAL));
        Duration cost = Collections.min(List.of(own.cost(), MAX_COST));
        // A broker that is down for long must not make the others compute more digests.
        Duration pause = isConfirmed || retry.equals(INTERVAL)
                ? Collections.max(List.of(INTERVAL, cost.multipliedBy(PAUSE_PER_COST)))
                : Collections.max(List.of(retry, cost.multipliedBy(RETRY_PER_COST)));
        dueAt = nanoTime.getAsLong() + pause.toNanos();
        isBusy = false;
    }

    private String withRecovery(String finding) {
        return finding + ". This happens when brokers are rolled back to VM snapshots; " + group.self()
                + " may have changes that the others have lost. To keep their state, run 'usher broker remove "
                + group.self() + "', and join this machine again with an empty storage directory and another id."
                + " To keep the state of " + group.self() + " instead, stop all brokers and run 'usher site recover'"
                + " here";
    }

    /** A warning about members whose state differed when it was last compared. */
    public synchronized Optional<Problem> warning() {
        GroupMembers members = group.members().get();
        differing.removeIf(id -> members.find(id).isEmpty());
        return differing.isEmpty() ? Optional.empty() : Optional.of(warning(differing));
    }

    private static Problem warning(Set<BrokerId> others) {
        return new Problem(
                "its state differs from that of " + others + ", as after a rollback to VM snapshots",
                "start all brokers, so that the one that differs from the majority stops, and replace that one");
    }
}
