package io.usher.node.replication.client;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The voters to ask whether this broker still leads, and their answers so far. Thread-safe. */
final class LeadershipPoll {

    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final List<List<Peer>> electorates;
    private final Queue<Peer> unasked;
    private final Set<BrokerId> agreeing = new HashSet<>();
    private final Set<BrokerId> unconfirmed = new HashSet<>();
    /** Voters that agree, and voters that have yet to answer. */
    private final Set<BrokerId> possible = new HashSet<>();

    /**
     * Creates a poll in which no voter has been asked.
     *
     * @param electorates groups of voters, of each of which a majority is needed
     * @param self the broker that asks, which agrees
     * @param order the voters that are best asked first come first
     */
    LeadershipPoll(List<List<Peer>> electorates, BrokerId self, Comparator<Peer> order) {
        this.electorates = electorates;
        this.unasked = new ArrayDeque<>(electorates.stream()
                .flatMap(List::stream)
                .filter(peer -> !peer.id().equals(self))
                .distinct()
                .sorted(order)
                .toList());
        possible.add(self);
        agrees(self);
    }

    /** Completes when a majority agrees, or exceptionally with {@link ReplicationException} once it cannot. */
    CompletionStage<Void> result() {
        return result;
    }

    /** Takes as many unasked voters as a majority needs if all that have yet to answer agree. */
    synchronized List<Peer> takeEnough() {
        List<Peer> taken = new ArrayList<>();
        while (!isMajority(possible) && !unasked.isEmpty()) {
            Peer next = unasked.remove();
            possible.add(next.id());
            taken.add(next);
        }
        return taken;
    }

    /** Takes all unasked voters. */
    synchronized List<Peer> takeAll() {
        List<Peer> taken = List.copyOf(unasked);
        unasked.clear();
        taken.forEach(next -> possible.add(next.id()));
        return taken;
    }

    void agrees(BrokerId voter) {
        if (isMajorityWith(voter)) {
            result.complete(null);
        }
    }

    void isNoHelp(BrokerId voter) {
        if (isImpossibleWithout(voter)) {
            result.completeExceptionally(new ReplicationException(
                    Meaning.NO_PRIMARY, "no majority of the voters confirms that this broker is the primary"));
        }
    }

    private synchronized boolean isMajorityWith(BrokerId another) {
        agreeing.add(another);
        return isMajority(agreeing);
    }

    private boolean isMajority(Collection<BrokerId> voters) {
        return electorates.stream().allMatch(electorate -> 2 * count(electorate, voters) > electorate.size());
    }

    private synchronized boolean isImpossibleWithout(BrokerId another) {
        possible.remove(another);
        unconfirmed.add(another);
        return electorates.stream().anyMatch(electorate -> 2 * count(electorate, unconfirmed) >= electorate.size());
    }

    private static long count(List<Peer> electorate, Collection<BrokerId> voters) {
        return electorate.stream().filter(peer -> voters.contains(peer.id())).count();
    }
}
