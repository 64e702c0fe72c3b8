package io.usher.node.replication;

import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The site's replicated state as the rest of the node sees it. Works on every broker: a secondary forwards to the
 * primary and retries through an election within the deadline. Thread-safe.
 */
public interface ReplicatedBroker {

    /**
     * Commits a command and applies it.
     *
     * @return completes with the committed reply, or exceptionally with {@link ReplicationException}
     */
    CompletionStage<Committed> submit(Submission submission);

    /** The rule by which names denote the same user or group, as far as this broker knows. Takes no lock. */
    NameForm names();

    /** What the site asks for beside the first factor, as far as this broker knows. Never waits. */
    SecondFactorPolicy secondFactorPolicy();

    /**
     * Reads the state. The query runs under a read lock on some thread of the broker: it must be short, and must not
     * keep the view; everything in it is immutable and may be kept.
     *
     * @return completes with what the query gave, or exceptionally with {@link ReplicationException}
     */
    <T> CompletionStage<ReadResult<T>> read(Freshness freshness, Deadline deadline, Function<BrokerView, T> query);

    /**
     * As {@link #read}, for a query that takes next to no time: the thread that received a call can also answer it, so
     * no other thread has to be woken.
     *
     * @param thread runs the query of a read that has to wait, and the continuations of its result; must accept every
     *     task. While an entry is being applied, or when the read fails, another thread may run them
     */
    default <T> CompletionStage<ReadResult<T>> readOn(
            Executor thread, Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        return read(freshness, deadline, query);
    }

    /** The feature level of the site, as far as this broker knows; empty until it knows the site. Takes no lock. */
    default Optional<FeatureLevel> siteLevel() {
        return Optional.of(FeatureLevel.highest());
    }

    /** The time zones that access rules name, as far as this broker knows. Takes no lock. */
    default List<String> ruleZones() {
        return List.of();
    }

    /** Whether the site has to be raised before this broker serves it, as far as this broker knows. */
    default boolean isBelowFloor() {
        Optional<FeatureLevel> level = siteLevel();
        return level.isPresent() && !level.get().covers(FeatureLevel.FLOOR);
    }

    /** The log time that an entry would get now, as this broker reckons it; empty if it keeps no time of its own. */
    default Optional<LogTime> currentLogTime() {
        return Optional.empty();
    }

    /** Whether this broker has to submit a command to learn the log time of the primary. */
    default boolean isUnsureOfLogTime() {
        return false;
    }
}
