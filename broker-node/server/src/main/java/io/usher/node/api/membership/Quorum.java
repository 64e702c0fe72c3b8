package io.usher.node.api.membership;

import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.broker.BrokerId;
import io.usher.node.api.error.ApiException;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.Peer;
import io.usher.node.wire.CallFailures;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.BrokerStatus.Role;
import io.usher.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether the site keeps a quorum without one of its voters. What the primary last received from the others may
 * be as old as an election timeout, so each of them is asked at that moment. Thread-safe.
 */
public final class Quorum {

    /** The lag that a secondary may have under full load. */
    private static final long MAX_ENTRIES_BEHIND = 2_000;

    private final GroupControl control;
    private final OtherBrokers others;

    public Quorum(GroupControl control, OtherBrokers others) {
        this.control = control;
        this.others = others;
    }

    /**
     * Checks that a majority of the remaining voters answers, follows this broker and has caught up.
     *
     * @param committed index of the latest committed entry
     * @return completes exceptionally with {@link ApiException} when there is no such majority; the error names the
     *     missing brokers
     */
    public CompletionStage<Void> checkWithout(BrokerId broker, long committed) {
        if (!control.members().isVoter(broker)) {
            return CompletableFuture.completedFuture(null);
        }
        List<BrokerId> left = control.members().voters().stream()
                .map(Peer::id)
                .filter(other -> !other.equals(broker))
                .toList();
        Map<BrokerId, CompletableFuture<Optional<String>>> asked = new TreeMap<>();
        left.stream()
                .filter(other -> !other.equals(control.self()))
                .forEach(other -> asked.put(other, missing(other, committed).toCompletableFuture()));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenAccept(answered -> {
                    List<String> missing = new ArrayList<>();
                    asked.forEach((other, why) -> why.join().ifPresent(reason -> missing.add(other + " " + reason)));
                    if (2 * (left.size() - missing.size()) <= left.size()) {
                        throw left.isEmpty() ? onlyVoter(broker) : refusal(broker, left, missing);
                    }
                });
    }

    /** Returns why a broker does not count; empty when it does. */
    private CompletionStage<Optional<String>> missing(BrokerId broker, long committed) {
        return RetryingProbe.ask(
                deadline -> others.ask(broker, deadline)
                        .thenApply(status -> shortcoming(status, committed))
                        .exceptionally(failure -> Optional.of(CallFailures.plainText(failure))),
                Optional::isEmpty);
    }

    private Optional<String> shortcoming(BrokerStatus status, long committed) {
        if (status.getRole() != Role.ROLE_SECONDARY
                || !status.getPrimary().equals(control.self().value())) {
            return Optional.of("does not follow " + control.self());
        }
        long behind = committed - status.getCommitIndex();
        return behind > MAX_ENTRIES_BEHIND ? Optional.of("is " + behind + " entries behind") : Optional.empty();
    }

    private ApiException onlyVoter(BrokerId broker) {
        String standbys = list(control.members().standbys().stream().map(Peer::id));
        return ApiException.of(
                ErrorReason.ERROR_REASON_WOULD_LOSE_QUORUM,
                new Detail("broker", broker.value()),
                new Detail("found", "no other broker is a voter"),
                new Detail("missing", "standbys: " + (standbys.equals("[]") ? "none" : standbys)));
    }

    private static ApiException refusal(BrokerId broker, List<BrokerId> left, List<String> missing) {
        String up = String.valueOf(left.size() - missing.size());
        String all = list(left.stream());
        return ApiException.of(
                ErrorReason.ERROR_REASON_WOULD_LOSE_QUORUM,
                new Detail("broker", broker.value()),
                new Detail("up", up),
                new Detail("left", all),
                new Detail("found", up + " of " + all + " would remain available, which is not a majority"),
                new Detail("missing", String.join("; ", missing)));
    }

    private static String list(Stream<BrokerId> brokers) {
        return brokers.map(BrokerId::value).collect(Collectors.joining(", ", "[", "]"));
    }
}
