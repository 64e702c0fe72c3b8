package io.usher.node.replication.client;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.AttemptResult;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Fingerprint;
import io.usher.node.replication.ForwardedCommand;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerLink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A link whose calls end when the test says so. */
public final class FakeLink implements PeerLink {

    private final List<Call> calls = new ArrayList<>();
    private final List<CompletableFuture<Long>> readIndexes = new ArrayList<>();
    private final Map<BrokerId, CompletableFuture<Long>> terms = new TreeMap<>();
    private final Map<BrokerId, Fingerprint> fingerprints = new HashMap<>();
    private final Set<BrokerId> frozen = new HashSet<>();

    public record Call(Peer primary, List<ForwardedCommand> commands, CompletableFuture<List<AttemptResult>> answer) {}

    @Override
    public CompletionStage<List<AttemptResult>> submit(Peer primary, List<ForwardedCommand> commands) {
        Call call = new Call(primary, commands, new CompletableFuture<>());
        calls.add(call);
        return call.answer();
    }

    @Override
    public CompletionStage<Long> readIndex(Peer primary, Deadline deadline) {
        CompletableFuture<Long> index = new CompletableFuture<>();
        readIndexes.add(index);
        return index;
    }

    @Override
    public CompletionStage<Long> term(Peer broker, String group, Deadline deadline) {
        CompletableFuture<Long> term = new CompletableFuture<>();
        terms.put(broker.id(), term);
        return term;
    }

    @Override
    public CompletionStage<Fingerprint> fingerprint(Peer broker, String group, long revision, Deadline deadline) {
        if (frozen.contains(broker.id())) {
            return new CompletableFuture<>();
        }
        Fingerprint known = fingerprints.get(broker.id());
        return known == null
                ? CompletableFuture.failedFuture(new IOException("connection refused"))
                : CompletableFuture.completedFuture(known);
    }

    /** What each broker answers; the others are down. */
    public Map<BrokerId, Fingerprint> fingerprints() {
        return fingerprints;
    }

    /** The brokers whose fingerprint never comes. */
    public Set<BrokerId> frozen() {
        return frozen;
    }

    public List<Call> calls() {
        return calls;
    }

    public List<CompletableFuture<Long>> readIndexes() {
        return readIndexes;
    }

    /** What was asked of each broker last. */
    public Map<BrokerId, CompletableFuture<Long>> terms() {
        return terms;
    }
}
