package io.usher.node.replication.client;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Confirms that no other broker has succeeded this one as the primary. An election needs the votes of a majority, and
 * every voter enters the new term before it votes: so if a majority is still in no later term after the question, every
 * acknowledgement before it came from this primary or an earlier one. Uses no clock.
 *
 * <p>The reads of Ratis 3.3.1 do not suffice: while nothing new is committed they accept the answer to an earlier
 * heartbeat as proof, and a primary that was suspended for a while would return old data. Thread-safe.
 */
public final class LeadershipCheck {

    /** Unanswered questions to one voter. A slow voter is not asked more than it can answer. */
    private static final int OPEN = 4;

    private final BrokerId self;
    private final Supplier<List<List<Peer>>> electorates;
    private final BiFunction<Peer, Deadline, CompletionStage<Long>> terms;
    private final Map<BrokerId, Integer> open = new ConcurrentHashMap<>();
    /** Voters whose last answer did not confirm the leadership. */
    private final Set<BrokerId> unconfirmed = ConcurrentHashMap.newKeySet();

    private final Set<Check> unfinished = ConcurrentHashMap.newKeySet();

    /**
     * Creates the check of one broker.
     *
     * @param electorates groups of voters, of each of which a primary needs a majority; two while the group changes
     * @param terms asks another broker for its current term
     */
    public LeadershipCheck(
            BrokerId self,
            Supplier<List<List<Peer>>> electorates,
            BiFunction<Peer, Deadline, CompletionStage<Long>> terms) {
        this.self = self;
        this.electorates = electorates;
        this.terms = terms;
    }

    /** One question to the voters. No two are equal, since each has its own poll. */
    private record Check(long term, Deadline deadline, LeadershipPoll poll) {}

    /**
     * Asks as many other voters as make a majority. The rest are asked when one of those does not confirm, or at the
     * next {@link #tick}.
     *
     * @param term in which this broker leads
     * @return completes when a majority has said that it is in no later term, or exceptionally with
     *     {@link ReplicationException} once that is impossible
     */
    public CompletionStage<Void> confirm(long term, Deadline deadline) {
        // Voters that are slow or down have open questions or did not confirm last time, so they come last.
        Comparator<Peer> order = Comparator.<Peer, Boolean>comparing(voter -> unconfirmed.contains(voter.id()))
                .thenComparing(voter -> open.getOrDefault(voter.id(), 0));
        Check check = new Check(term, deadline, new LeadershipPoll(electorates.get(), self, order));
        unfinished.add(check);
        check.poll().result().whenComplete((confirmed, failure) -> unfinished.remove(check));
        check.poll().takeEnough().forEach(voter -> ask(check, voter));
        return check.poll().result();
    }

    /** Called every few milliseconds while a read waits: open questions go to all voters that were not asked yet. */
    public void tick() {
        unfinished.forEach(check -> check.poll().takeAll().forEach(voter -> ask(check, voter)));
    }

    private void ask(Check check, Peer voter) {
        LeadershipPoll poll = check.poll();
        ask(voter, check.deadline()).whenComplete((found, failure) -> {
            if (failure == null && found <= check.term()) {
                unconfirmed.remove(voter.id());
                poll.agrees(voter.id());
            } else {
                unconfirmed.add(voter.id());
                poll.isNoHelp(voter.id());
                poll.takeEnough().forEach(next -> ask(check, next));
            }
        });
    }

    private CompletionStage<Long> ask(Peer voter, Deadline deadline) {
        if (deadline.isOver()) {
            return CompletableFuture.failedFuture(
                    new ReplicationException(Meaning.EXPIRED, "no time is left to ask broker " + voter.id()));
        }
        if (open.merge(voter.id(), 1, Integer::sum) > OPEN) {
            open.merge(voter.id(), -1, Integer::sum);
            return CompletableFuture.failedFuture(
                    new ReplicationException(Meaning.OVERLOADED, "broker " + voter.id() + " has yet to answer"));
        }
        return terms.apply(voter, deadline).whenComplete((found, failure) -> open.merge(voter.id(), -1, Integer::sum));
    }
}
