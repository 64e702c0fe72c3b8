package io.usher.node.api;

import io.usher.node.api.call.Calls;
import io.usher.node.api.membership.BrokerFacts;
import io.usher.node.api.membership.LocalReplica;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.StateDigestAt;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The cluster service of a broker without replication: it can only set log time. */
public final class SampleCluster implements LocalReplica {

    private SampleCluster() {}

    public static ClusterGrpc service(Calls calls, FakeControl others) {
        BrokerFacts facts = new BrokerFacts("test", "b1:7400", "b1:7401", "0.2.0", Instant.now(), "group");
        return new ClusterGrpc(calls, new SampleCluster(), others, facts, Runnable::run);
    }

    @Override
    public ReplicaStatus status() throws IOException {
        throw new IOException("this broker has no replica");
    }

    @Override
    public CompletionStage<StateDigestAt> digest(long minRevision, Deadline deadline) {
        return CompletableFuture.failedFuture(new IOException("this broker has no replica"));
    }
}
