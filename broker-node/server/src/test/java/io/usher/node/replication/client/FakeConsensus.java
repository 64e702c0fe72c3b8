package io.usher.node.replication.client;

import com.google.protobuf.ByteString;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.codec.LogEntryCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A log that commits when the test says so. */
public final class FakeConsensus implements Consensus {

    private final List<Appended> appended = new ArrayList<>();
    private final List<CompletableFuture<Long>> confirmations = new ArrayList<>();
    private OptionalLong term = OptionalLong.of(1);
    private Optional<BrokerId> primary = Optional.empty();
    private long index;

    public record Appended(long key, ByteString entry, AppendFailure failure) {

        public LogEntryCodec.Entry decode() {
            ByteString stamp = ByteString.copyFrom(LogEntryCodec.stamp(new LogTime(1), FeatureLevel.FIRST));
            return LogEntryCodec.decode(entry.concat(stamp).asReadOnlyByteBuffer());
        }
    }

    public void lead(long newTerm) {
        term = OptionalLong.of(newTerm);
    }

    public void follow(Optional<BrokerId> newPrimary) {
        term = OptionalLong.empty();
        primary = newPrimary;
    }

    @Override
    public OptionalLong term() {
        return term;
    }

    @Override
    public OptionalLong leadingTerm() {
        return term;
    }

    @Override
    public Optional<BrokerId> primary() {
        return primary;
    }

    @Override
    public void append(long key, byte[] entry, OptionalLong onlyIn, AppendFailure failure) {
        appended.add(new Appended(key, ByteString.copyFrom(entry), failure));
    }

    @Override
    public CompletionStage<Long> confirm(Deadline deadline) {
        CompletableFuture<Long> confirmation = new CompletableFuture<>();
        confirmations.add(confirmation);
        return confirmation;
    }

    /** Entries that wait for their commit, oldest first. */
    public List<Appended> appended() {
        return appended;
    }

    public List<CompletableFuture<Long>> confirmations() {
        return confirmations;
    }

    /** Commits the oldest entry and applies it. */
    public void commit(Replica replica, EntryResults results) {
        Appended next = appended.remove(0);
        results.applied(next.key(), replica.apply(new Replica.Position(1, ++index), next.decode()));
    }
}
