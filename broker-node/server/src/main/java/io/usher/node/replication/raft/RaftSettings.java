package io.usher.node.replication.raft;

import io.usher.node.replication.ElectionSettings;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.PeerTlsFiles;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.ratisfixes.PacedAppends;
import io.usher.node.replication.ratisfixes.VoteRequests;
import io.usher.node.tls.ConnectionWatch;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.tls.ReloadedTrust;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Sets the options of Ratis 3.3, and is the only place that does. Every option that matters is set here, even to its
 * default, so that an upgrade cannot change it unnoticed.
 */
final class RaftSettings {

    /** Largest entry that Ratis accepts; also the limit of one append request. */
    static final SizeInBytes ENTRY_LIMIT = SizeInBytes.valueOf("4MB");

    private RaftSettings() {}

    /**
     * Options for a broker.
     *
     * @param raftDirectory where Ratis keeps its groups
     * @throws IOException when this broker must not listen on its address
     */
    static RaftProperties properties(ReplicationSettings settings, Path raftDirectory) throws IOException {
        RaftProperties properties = new RaftProperties();
        storage(properties, settings, raftDirectory);
        elections(properties, settings.election());
        reads(properties);
        writes(properties);
        log(properties);
        appender(properties);
        snapshots(properties, settings);
        transport(
                properties,
                settings.group().bindAddress(settings.group().listening().raftAddress()));
        return properties;
    }

    private static void storage(RaftProperties properties, ReplicationSettings settings, Path raftDirectory) {
        // The default is in the system's folder for temporary files.
        RaftServerConfigKeys.setStorageDir(properties, List.of(raftDirectory.toFile()));
        RaftServerConfigKeys.setRemovedGroupsDir(
                properties, raftDirectory.resolve("removed").toFile());
        // The default is 0: a full disk would be noticed only in the middle of a segment.
        RaftServerConfigKeys.setStorageFreeSpaceMin(
                properties, SizeInBytes.valueOf(settings.storage().minimumFreeBytes()));
    }

    private static void elections(RaftProperties properties, ElectionSettings election) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, duration(election.min()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, duration(election.max()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, duration(election.first()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties, duration(election.first().plus(election.max()).minus(election.min())));
        // For votes; setAppendTimeout says how long append requests have.
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, TimeDuration.valueOf(3, TimeUnit.SECONDS));
        // A broker that returns from a pause must not disturb a working primary.
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
        // By default Ratis closes itself after a pause of 60 s. A broker should survive a pause like any other silence.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(365, TimeUnit.DAYS));
        // A primary that has lost its followers lets them stand first. With the default of ten seconds a site that is
        // growing from one broker to two would have no primary for that long: no other broker can lead it.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, duration(election.max()));
        // A new broker that is silent for so long is given up.
        RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.valueOf(10, TimeUnit.SECONDS));
        RaftServerConfigKeys.Notification.setNoLeaderTimeout(properties, TimeDuration.valueOf(60, TimeUnit.SECONDS));
    }

    private static void reads(RaftProperties properties) {
        // Usher's reads use LeadershipCheck, never Ratis. If code ever reads through Ratis, the default would let any
        // broker answer that takes itself for the leader.
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    }

    private static void writes(RaftProperties properties) {
        // The batcher has at most eight entries in flight; more are a defect and refused.
        RaftServerConfigKeys.Write.setElementLimit(properties, 64);
        RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf("64MB"));
        // This cache is in memory only, so it cannot give exactly-once: the answer window does. No entry is ever sent
        // twice under one call id, so the cached answers are useless, and expire before the next garbage collection
        // would have to move them.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(100, TimeUnit.MILLISECONDS));
    }

    private static void log(RaftProperties properties) {
        RaftServerConfigKeys.Log.setUseMemory(properties, false);
        // Both options would acknowledge entries that are not on disk, and the first even after a write error.
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
        // The most writes that share one sync; the batcher never has as many in flight.
        RaftServerConfigKeys.Log.setForceSyncNum(properties, 128);
        // The other policy drops the rest of the log after one flipped bit. This one also refuses a torn end, which any
        // crash may leave: the LogInspector has cut that off before Ratis opens the log.
        RaftServerConfigKeys.Log.setCorruptionPolicy(properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        // Additional entries that only carry the commit index.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Composing the futures of append requests cost more than it gained.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // Room for the entries that a returning secondary receives in one request.
        RaftServerConfigKeys.Log.setQueueElementLimit(properties, 4096);
        RaftServerConfigKeys.Log.setQueueByteLimit(properties, SizeInBytes.valueOf("64MB"));
        // Segments are purged as a whole, so small ones keep the log short; cached ones cost heap.
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("16MB"));
        // While the length of a file stays the same, a sync need not write it.
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("4MB"));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("64MB"));
        // Must exceed the largest entry.
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("5MB"));
        // A broker that is down must not make the others' logs grow: it receives a snapshot when it returns.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, 0);
    }

    private static void appender(RaftProperties properties) {
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, ENTRY_LIMIT);
        // The limit in bytes applies instead.
        RaftServerConfigKeys.Log.Appender.setBufferElementLimit(properties, 0);
        // The default delays every append until a millisecond has passed since the one before.
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
        // The default waits up to five seconds for a broker that was down.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,10, 50ms,20, 250ms,1000000");
        // Snapshots use the connection of the log; the alternative leaves the transfer to the application and has an
        // open bug.
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
        // The timeout applies to each part, so that a large snapshot has more time. Over 105 kbit/s a part takes less
        // than the 5 s after which LostContacts would treat the connection as dead.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("64KB"));
    }

    /**
     * How long a broker waits until an append request is answered. For Ratis this is the same option as the time for an
     * answer to a request for votes. It reads that one when the server is built, and this one later, for each broker
     * that it sends the log to.
     */
    static void setAppendTimeout(RaftServer server) {
        // An unanswered request is resent behind the original, which does not help on a slow link. Above 80 kB/s the
        // largest request is answered within this time. PacedAppends detects a dead connection earlier.
        RaftServerConfigKeys.Rpc.setRequestTimeout(server.getProperties(), TimeDuration.valueOf(60, TimeUnit.SECONDS));
    }

    private static void snapshots(RaftProperties properties, ReplicationSettings settings) {
        // SnapshotTaker decides when: by count, bytes and age, and never on the applying thread.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(
                properties, settings.snapshots().retained());
    }

    private static void transport(RaftProperties properties, InetSocketAddress address) {
        RaftConfigKeys.Rpc.setType(properties, new PacedAppends());
        GrpcConfigKeys.Server.setHost(properties, address.getAddress().getHostAddress());
        GrpcConfigKeys.Server.setPort(properties, address.getPort());
        // At least 1 MB above the entry limit. Zero-copy has corrupted logs; Ratis 3.3 has no option to turn it on, and
        // a later one must stay off.
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf("8MB"));
        // The largest entry is sent without waiting for window updates of the other broker.
        GrpcConfigKeys.setFlowControlWindow(properties, SizeInBytes.valueOf("4MB"));
        // Heartbeats must not queue behind bulk data.
        GrpcConfigKeys.Server.setHeartbeatChannel(properties, true);
        // Parts of a snapshot in flight: half a megabyte, which fills a 40 Mbit/s line with a long delay.
        GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(properties, 8);
        // Each part gets a multiple of this timeout, since it waits for those before it; the last one until the state
        // is loaded.
        GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(properties, TimeDuration.valueOf(10, TimeUnit.SECONDS));
        // More than the entries that the batcher has in flight.
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, 16);
    }

    /**
     * Settings that are objects and not options.
     *
     * @param votes receives the requests for votes
     * @throws IOException when certificates cannot be used
     */
    static Wiring wiring(PeerGroup group, VoteRequests votes) throws IOException {
        Parameters parameters = new Parameters();
        ConnectionWatch certificates = ConnectionWatch.NONE;
        if (group.tls().isPresent()) {
            PeerTlsFiles files = group.tls().get();
            ReloadedTrust trust = ReloadedTls.trust(files.trusted());
            GrpcConfigKeys.TLS.setConf(
                    parameters,
                    new GrpcTlsConfig(
                            ReloadedTls.key(files.certificateChain(), files.privateKey(), trust), trust, true));
            certificates = trust;
        }
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters, new PeerPortGuard(group.self(), votes, certificates::isRevoked));
        return new Wiring(parameters, certificates);
    }

    /** @param certificates those that the parameters make Ratis use */
    record Wiring(Parameters parameters, ConnectionWatch certificates) {}

    private static TimeDuration duration(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
