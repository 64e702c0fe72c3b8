package io.usher.node.replication;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.host.Registration;

/**
 * The addresses of a broker for the other brokers of the site.
 *
 * @param raftAddress of Raft, host:port
 * @param peerAddress of all calls between brokers beside Raft, host:port
 */
public record Peer(BrokerId id, String raftAddress, String peerAddress) {

    public Peer {
        Registration.requireEndpoint(raftAddress);
        Registration.requireEndpoint(peerAddress);
        if (raftAddress.equals(peerAddress)) {
            throw new IllegalArgumentException(
                    "raft address and peer address of broker " + id + " must differ, found " + raftAddress);
        }
    }
}
