package io.usher.node.api.membership;

import java.time.Instant;

/**
 * What a broker knows about itself apart from its replication status.
 *
 * @param siteId id of its site
 * @param apiAddress address of its API, host:port
 * @param peerAddress address of its Raft peer, host:port
 * @param version version of its software
 * @param started when its process started
 * @param raftGroup id of the Raft group that its log belongs to
 */
public record BrokerFacts(
        String siteId, String apiAddress, String peerAddress, String version, Instant started, String raftGroup) {}
