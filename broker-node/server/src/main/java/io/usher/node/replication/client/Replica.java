package io.usher.node.replication.client;

import io.usher.core.Broker;
import io.usher.core.Outcome;
import io.usher.core.command.CommandContext;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.node.replication.LogObserver;
import io.usher.node.replication.OutcomeListener;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.codec.LogEntryCodec;
import io.usher.node.replication.codec.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * This broker's copy of the state. One thread writes, in the order of the log; any thread reads. Contains no rule of
 * the domain.
 */
public final class Replica {

    private final ReentrantReadWriteLock lock;
    private final OutcomeListener listener;
    private final LogObserver observer;
    private final AppliedIndex appliedIndex = new AppliedIndex();

    private Broker broker = Broker.empty();
    private Position position = Position.START;
    private volatile RoleTable roles = RoleTable.EMPTY;
    private volatile Optional<FeatureLevel> siteLevel = Optional.empty();
    private volatile List<String> ruleZones = List.of();
    private volatile NameForm names = NameForm.TO_THE_LETTER;
    private volatile SecondFactorPolicy secondFactorPolicy = SecondFactorPolicy.OFF;

    public Replica(OutcomeListener listener) {
        this(listener, LogObserver.NONE);
    }

    public Replica(OutcomeListener listener, LogObserver observer) {
        this(listener, observer, new ReentrantReadWriteLock());
    }

    /** @param lock is held for writing while an entry is applied, and for reading by readers */
    Replica(OutcomeListener listener, LogObserver observer, ReentrantReadWriteLock lock) {
        this.observer = observer;
        this.listener = listener;
        this.lock = lock;
    }

    /**
     * The position of an entry in the log.
     *
     * @param term in which it was written
     * @param index of the entry
     */
    public record Position(long term, long index) {

        /** Before the first entry. */
        public static final Position START = new Position(0, -1);
    }

    /** The whole state after an entry. */
    public record Capture(Position position, StateImage image) {}

    /**
     * Executes the commands of an entry. Only for the thread that applies.
     *
     * @return one outcome for each command
     * @throws RuntimeException when an invariant is broken; the node must stop
     */
    public List<Outcome> apply(Position entryPosition, LogEntryCodec.Entry entry) {
        List<Outcome> outcomes = new ArrayList<>(entry.proposals().size());
        lock.writeLock().lock();
        try {
            requireNext(entryPosition);
            for (Proposal proposal : entry.proposals()) {
                LogPosition at = new LogPosition(entryPosition.index(), outcomes.size());
                LogTime time = outcomes.isEmpty() ? entry.time() : broker.view().now();
                outcomes.add(broker.apply(
                        new CommandContext(at, time, proposal.request(), proposal.origin()),
                        proposal.command(),
                        observer));
            }
            observer.applied(broker.view());
            position = entryPosition;
            roles = broker.view().roles();
            siteLevel = broker.view().site().map(Site::featureLevel);
            names = broker.view().names();
            ruleZones = broker.view().ruleZones();
            secondFactorPolicy = broker.view().securitySettings().secondFactor();
        } finally {
            lock.writeLock().unlock();
        }
        listener.applied(entryPosition.index(), outcomes);
        appliedIndex.advance(entryPosition.index());
        return outcomes;
    }

    /** Records an entry without commands. Only for the thread that applies. */
    public void skip(Position entryPosition) {
        lock.writeLock().lock();
        try {
            requireNext(entryPosition);
            position = entryPosition;
        } finally {
            lock.writeLock().unlock();
        }
        appliedIndex.advance(entryPosition.index());
    }

    private void requireNext(Position next) {
        if (next.index() <= position.index() || next.term() < position.term()) {
            throw new IllegalStateException("entries must be applied in order, found " + next + " after " + position);
        }
    }

    /** Replaces the state. Only for the thread that applies, or before it starts. */
    public void restore(Capture capture) {
        Broker restored = Broker.restore(capture.image());
        lock.writeLock().lock();
        try {
            broker = restored;
            observer.restored(broker.view());
            position = capture.position();
            roles = broker.view().roles();
            siteLevel = broker.view().site().map(Site::featureLevel);
            names = broker.view().names();
            ruleZones = broker.view().ruleZones();
            secondFactorPolicy = broker.view().securitySettings().secondFactor();
        } finally {
            lock.writeLock().unlock();
        }
        // Readers begin after the last command, and the snapshot may have been taken after an entry without commands.
        listener.reset(capture.image().applied().index());
        appliedIndex.advance(capture.position().index());
    }

    /** The current role table. Takes no lock, since every call reads it. */
    public RoleTable roles() {
        return roles;
    }

    /** What the site asks for beside the first factor. Takes no lock. */
    public SecondFactorPolicy secondFactorPolicy() {
        return secondFactorPolicy;
    }

    /** The rule by which names denote the same user or group. Takes no lock. */
    public NameForm names() {
        return names;
    }

    /** The time zones that access rules name. Takes no lock, since every assignment reads them. */
    public List<String> ruleZones() {
        return ruleZones;
    }

    /** The feature level of the site. Takes no lock, since every command reads it. */
    public FeatureLevel featureLevel() {
        return siteLevel.orElse(FeatureLevel.FIRST);
    }

    /** The same; empty until the site is founded. */
    public Optional<FeatureLevel> siteLevel() {
        return siteLevel;
    }

    /** Runs a query on the current state. */
    public <T> ReadResult<T> read(Function<BrokerView, T> query) {
        lock.readLock().lock();
        try {
            return ask(query);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** As {@link #read}, but never waits: empty while an entry is being applied. */
    public <T> Optional<ReadResult<T>> tryRead(Function<BrokerView, T> query) {
        if (!lock.readLock().tryLock()) {
            return Optional.empty();
        }
        try {
            return Optional.of(ask(query));
        } finally {
            lock.readLock().unlock();
        }
    }

    private <T> ReadResult<T> ask(Function<BrokerView, T> query) {
        BrokerView view = broker.view();
        return new ReadResult<>(view.applied(), view.now(), query.apply(view));
    }

    /** A consistent copy of the whole state. Blocks the applying thread for one pass over the tables. */
    public Capture capture() {
        lock.readLock().lock();
        try {
            return new Capture(position, broker.image());
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Blocks until the observer no longer needs the entries applied so far, so that a snapshot may replace them. */
    public void beforeSnapshot() {
        observer.beforeSnapshot();
    }

    /** Index of the last entry applied, -1 before the first. */
    public long appliedIndex() {
        return appliedIndex.get();
    }

    /**
     * Waits for an entry. Continuations run on the thread that applies, when exactly this entry has been applied and no
     * later one.
     *
     * @return completes when the entry at this index has been applied; may already be complete, then later ones may
     *     have been applied too
     */
    public CompletionStage<Void> whenApplied(long index) {
        return appliedIndex.when(index);
    }

    /** Takes a copy as soon as an index is reached: exactly at that index, if it lies ahead. */
    public CompletableFuture<Capture> captureAt(long index) {
        Supplier<Capture> capture = this::capture;
        return appliedIndex.when(index).thenApply(reached -> capture.get()).toCompletableFuture();
    }
}
