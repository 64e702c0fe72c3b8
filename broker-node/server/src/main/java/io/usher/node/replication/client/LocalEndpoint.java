package io.usher.node.replication.client;

import io.usher.core.command.Command;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.node.replication.AttemptFailure;
import io.usher.node.replication.AttemptResult;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.FeatureLevelException;
import io.usher.node.replication.Fingerprint;
import io.usher.node.replication.ForwardedCommand;
import io.usher.node.replication.PeerEndpoint;
import io.usher.node.replication.codec.CommandCodec;
import io.usher.node.replication.codec.FormatException;
import io.usher.node.replication.divergence.OwnFingerprints;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves the other brokers, and accepts the commands that secondaries forward. */
public final class LocalEndpoint implements PeerEndpoint {

    private final String group;
    private final Consensus consensus;
    private final Batcher batcher;
    private final LinearizableReads reads;
    private final Supplier<FeatureLevel> featureLevel;
    private final OwnFingerprints fingerprints;

    /**
     * Creates the endpoint of one broker.
     *
     * @param group id of its Raft group
     * @param featureLevel the level of the site, which limits the commands in the log
     */
    public LocalEndpoint(
            String group,
            Consensus consensus,
            Batcher batcher,
            LinearizableReads reads,
            Supplier<FeatureLevel> featureLevel,
            OwnFingerprints fingerprints) {
        this.group = group;
        this.consensus = consensus;
        this.batcher = batcher;
        this.reads = reads;
        this.featureLevel = featureLevel;
        this.fingerprints = fingerprints;
    }

    @Override
    public boolean leading() {
        return consensus.leading();
    }

    @Override
    public OptionalLong term(String asked) {
        return asked.equals(group) ? consensus.term() : OptionalLong.empty();
    }

    @Override
    public CompletionStage<List<AttemptResult>> submit(List<ForwardedCommand> commands) {
        List<CompletableFuture<AttemptResult>> results = new ArrayList<>(commands.size());
        List<Attempt> attempts = new ArrayList<>(commands.size());
        // Only a primary knows the current feature level. Any other broker's refusal must allow a retry.
        AttemptFailure refusal = consensus.leading() ? AttemptFailure.UNREADABLE : AttemptFailure.NOT_PRIMARY;
        for (ForwardedCommand command : commands) {
            CompletableFuture<AttemptResult> result = new CompletableFuture<>();
            results.add(result);
            if (isReadable(command)) {
                attempts.add(
                        new Attempt(command.envelope(), command.deadline(), OptionalLong.empty(), result::complete));
            } else {
                result.complete(new AttemptResult.Failed(refusal));
            }
        }
        batcher.offer(attempts);
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
                .thenApply(all -> results.stream().map(CompletableFuture::join).toList());
    }

    /**
     * An entry that some broker cannot read would stop that broker, so a command is decoded before it enters the log.
     */
    private boolean isReadable(ForwardedCommand command) {
        if (command.envelope().size() > CommandRouter.MAX_ENVELOPE_BYTES) {
            return false;
        }
        try {
            Command read = CommandCodec.decode(command.envelope()).command();
            return FeatureLevelException.of(read, featureLevel.get()).isEmpty();
        } catch (FormatException e) {
            return false;
        }
    }

    @Override
    public CompletionStage<Long> readIndex(Deadline deadline) {
        return reads.readIndex(deadline);
    }

    @Override
    public CompletionStage<Fingerprint> fingerprint(long revision) {
        return fingerprints.fingerprint(revision);
    }
}
