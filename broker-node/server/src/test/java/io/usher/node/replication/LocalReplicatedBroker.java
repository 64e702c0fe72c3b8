package io.usher.node.replication;

import io.usher.core.Broker;
import io.usher.core.Outcome;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.Origin;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The real core behind a log of one broker in memory: everything is committed at once, on the caller's thread. */
public final class LocalReplicatedBroker implements ReplicatedBroker {

    private final Broker core;
    private final EventFeed feed;
    private final AtomicLong clock;
    private final AtomicLong index;
    private volatile Optional<Supplier<ReplicationException>> failure = Optional.empty();
    private volatile boolean losesReplies;
    private LogObserver observer = LogObserver.NONE;
    private Consumer<Command> onSubmit = command -> {};
    private boolean holds;
    private int linearizableReads;
    private final List<Runnable> held = new ArrayList<>();
    private Runnable afterRead = () -> {};

    public LocalReplicatedBroker(EventFeed feed) {
        this(feed, Broker.empty(), new LogTime(1_000_000));
    }

    /** Goes on from a state, at its time. */
    public LocalReplicatedBroker(EventFeed feed, StateImage start) {
        this(feed, Broker.restore(start), start.now());
    }

    private LocalReplicatedBroker(EventFeed feed, Broker core, LogTime now) {
        this.feed = feed;
        this.core = core;
        this.clock = new AtomicLong(now.epochMillis());
        this.index = new AtomicLong(core.view().applied().index());
    }

    /** Commits a command outside of any call, as another client would. */
    public synchronized Outcome apply(Command command) {
        return apply(command, Optional.empty(), Optional.empty());
    }

    /** What the clock that stamps entries shows. */
    public LogTime now() {
        return new LogTime(clock.get());
    }

    /** Moves the clock that stamps entries. */
    public void elapse(Duration time) {
        clock.addAndGet(time.toMillis());
    }

    /** Commits an entry that changes nothing, as a primary does when it begins to lead. */
    public synchronized void tick() {
        feed.publish(new FeedEntry(index.incrementAndGet(), new LogTime(clock.get()), List.of()));
    }

    /** From now on nothing gets through. */
    public void fail(ReplicationException.Meaning meaning) {
        failure = Optional.of(() -> new ReplicationException(meaning, "for a test"));
    }

    /** From now on commands are carried out and their replies are lost. */
    public void loseReplies() {
        losesReplies = true;
    }

    /** From now on linearizable reads and proposals of a term wait for {@link #release}. */
    public synchronized void hold() {
        holds = true;
    }

    /** Lets everything go on that was held, in order, and holds no more. */
    public void release() {
        takeHeld().forEach(Runnable::run);
    }

    /** The same, what came last first. */
    public void releaseLastFirst() {
        List<Runnable> waiting = new ArrayList<>(takeHeld());
        Collections.reverse(waiting);
        waiting.forEach(Runnable::run);
    }

    private synchronized List<Runnable> takeHeld() {
        holds = false;
        List<Runnable> waiting = List.copyOf(held);
        held.clear();
        return waiting;
    }

    /** Has something happen once, when the next linearizable read is done and its answer is still on its way. */
    public synchronized void afterNextRead(Runnable event) {
        afterRead = event;
    }

    /** How many linearizable reads were asked for. */
    public synchronized int linearizableReads() {
        return linearizableReads;
    }

    /** Everything works again. */
    public void heal() {
        failure = Optional.empty();
        losesReplies = false;
    }

    @Override
    public synchronized CompletionStage<Committed> submit(Submission submission) {
        if (failure.isPresent()) {
            return CompletableFuture.failedFuture(failure.get().get());
        }
        onSubmit.accept(submission.command());
        Outcome outcome = apply(submission.command(), submission.request(), submission.origin());
        return losesReplies
                ? CompletableFuture.failedFuture(
                        new ReplicationException(ReplicationException.Meaning.OUTCOME_UNKNOWN, "for a test"))
                : CompletableFuture.completedFuture(new Committed(outcome.position(), outcome.time(), outcome.reply()));
    }

    /** Shows a listener what calls submit from now on. */
    public synchronized void onSubmit(Consumer<Command> listener) {
        onSubmit = listener;
    }

    /** Shows the commands from now on to an observer. */
    public synchronized void observe(LogObserver newObserver) {
        observer = newObserver;
    }

    @Override
    public SecondFactorPolicy secondFactorPolicy() {
        return readNow(view -> view.securitySettings().secondFactor()).value();
    }

    @Override
    public synchronized Optional<FeatureLevel> siteLevel() {
        return core.view().site().map(Site::featureLevel);
    }

    @Override
    public List<String> ruleZones() {
        return readNow(BrokerView::ruleZones).value();
    }

    @Override
    public NameForm names() {
        return readNow(BrokerView::names).value();
    }

    @Override
    public synchronized <T> CompletionStage<ReadResult<T>> read(
            Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        if (freshness == Freshness.STALE) {
            return CompletableFuture.supplyAsync(() -> readNow(query), Runnable::run);
        }
        linearizableReads++;
        return unlessHeld(() -> {
            failure.ifPresent(cause -> {
                throw cause.get();
            });
            ReadResult<T> result = readNow(query);
            Runnable event = afterRead;
            afterRead = () -> {};
            event.run();
            return result;
        });
    }

    private synchronized <T> ReadResult<T> readNow(Function<BrokerView, T> query) {
        BrokerView view = core.view();
        return new ReadResult<>(view.applied(), view.now(), query.apply(view));
    }

    synchronized CompletionStage<Committed> propose(Command command) {
        return unlessHeld(() -> {
            failure.ifPresent(cause -> {
                throw cause.get();
            });
            Outcome outcome = apply(command);
            return new Committed(outcome.position(), outcome.time(), outcome.reply());
        });
    }

    private synchronized <T> CompletionStage<T> unlessHeld(Supplier<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable run = () -> {
            try {
                result.complete(work.get());
            } catch (ReplicationException e) {
                result.completeExceptionally(e);
            }
        };
        if (holds) {
            held.add(run);
        } else {
            run.run();
        }
        return result;
    }

    private Outcome apply(Command command, Optional<RequestId> request, Optional<Origin> origin) {
        LogPosition position = new LogPosition(index.incrementAndGet(), 0);
        Outcome outcome =
                core.apply(new CommandContext(position, new LogTime(clock.get()), request, origin), command, observer);
        observer.applied(core.view());
        feed.publish(new FeedEntry(position.index(), outcome.time(), outcome.events()));
        return outcome;
    }
}
