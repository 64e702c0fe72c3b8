package io.usher.node.api.membership;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Deadline;
import io.usher.proto.v1.BrokerStatus;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The other brokers of the site, which can be asked for their status. Thread-safe. */
public interface OtherBrokers {

    /**
     * What is known of a broker without asking it.
     *
     * @param api address of its API, host:port; empty if unknown
     * @param raft address of its Raft peer, host:port
     * @param votes whether it has a vote
     */
    record Addresses(String api, String raft, boolean votes) {}

    /** Returns every other broker. */
    Map<BrokerId, Addresses> known();

    /**
     * Asks one of them for its status.
     *
     * @return completes exceptionally when it does not answer in time
     */
    CompletionStage<BrokerStatus> ask(BrokerId broker, Deadline deadline);
}
