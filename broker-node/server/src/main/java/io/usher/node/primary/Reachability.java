package io.usher.node.primary;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.GroupChangeException;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.Peer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out, on the primary, whether the voters reach a broker's peer port. One rule decides who has to give up the
 * lead and who may get it, so that the lead does not go back and forth. Thread-safe.
 */
public final class Reachability {

    private static final Logger LOG = LoggerFactory.getLogger(Reachability.class);

    private final GroupControl control;
    private final Probes probes;

    /** Has one broker call another one. */
    public interface Probes {
        /** Completes exceptionally when the first one cannot be asked. */
        CompletionStage<Boolean> reaches(Peer from, Peer to);
    }

    public Reachability(GroupControl control, Probes probes) {
        this.control = control;
        this.probes = probes;
    }

    /** The first of these brokers that is reachable. */
    CompletionStage<Optional<BrokerId>> first(List<BrokerId> brokers) {
        return first(brokers, peer -> CompletableFuture.completedFuture(true));
    }

    /** The first of these brokers that meets a condition and is reachable. */
    CompletionStage<Optional<BrokerId>> first(
            List<BrokerId> brokers, Function<Peer, CompletionStage<Boolean>> condition) {
        if (brokers.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletionStage<Boolean> no = CompletableFuture.completedFuture(false);
        return control.members()
                .find(brokers.get(0))
                .map(condition)
                .orElse(no)
                .thenCompose(isMet -> isMet ? isReachable(brokers.get(0)) : no)
                .thenCompose(is -> is
                        ? CompletableFuture.completedFuture(Optional.of(brokers.get(0)))
                        : first(brokers.subList(1, brokers.size()), condition));
    }

    /** A broker is not when this one fails to reach it, or more than half of the voters that answer do. */
    CompletionStage<Boolean> isReachable(BrokerId broker) {
        Optional<Peer> target = control.members().find(broker);
        if (target.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        Map<BrokerId, CompletableFuture<Optional<Boolean>>> asked = new HashMap<>();
        for (Peer voter : control.members().voters()) {
            if (!voter.id().equals(broker) && isSteady(voter.id())) {
                asked.put(voter.id(), ask(voter, target.get()));
            }
        }
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Map<BrokerId, Boolean> reached = new HashMap<>();
                    asked.forEach((voter, answer) -> answer.join().ifPresent(is -> reached.put(voter, is)));
                    long failed = reached.values().stream().filter(is -> !is).count();
                    return reached.getOrDefault(control.self(), true) && 2 * failed <= reached.size();
                });
    }

    /** Whether a broker keeps up with the log: no other is worth waiting for, or can take over. */
    boolean isSteady(BrokerId voter) {
        if (voter.equals(control.self())) {
            return true;
        }
        try {
            control.checkSteady(voter);
            return true;
        } catch (GroupChangeException e) {
            LOG.trace("broker={} does not keep up", voter, e);
            return false;
        }
    }

    private CompletableFuture<Optional<Boolean>> ask(Peer from, Peer to) {
        return probes.reaches(from, to)
                .thenApply(Optional::of)
                .exceptionally(failure -> {
                    LOG.debug("cannot ask broker={} whether it reaches broker={}", from.id(), to.id(), failure);
                    return Optional.empty();
                })
                .toCompletableFuture();
    }
}
