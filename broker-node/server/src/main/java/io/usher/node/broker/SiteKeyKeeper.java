package io.usher.node.broker;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.StaffAccounts;
import io.usher.node.api.call.Calls;
import io.usher.node.api.factor.SecondFactorGrpc;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.factor.SiteKeys;
import io.usher.node.peer.PeerChannels;
import io.usher.node.peer.SiteKeyLink;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.raft.Replication;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the site keys that this broker lacks, so that they outlive the brokers that made them. */
final class SiteKeyKeeper {

    private static final Duration TICK = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(SiteKeyKeeper.class);

    private final Calls calls;
    private final SiteKeys keys;
    private final Set<String> found = ConcurrentHashMap.newKeySet();
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    private SiteKeyKeeper(Calls calls, SiteKeys keys) {
        this.calls = calls;
        this.keys = keys;
    }

    /** Returns the service for second factors, and keeps its keys complete from now on. */
    static SecondFactorGrpc serve(
            Calls calls,
            SiteKeyFiles files,
            StaffAccounts staff,
            BrokerServices.Foundation parts,
            BrokerThreads threads) {
        SiteKeys keys = keys(files, parts.config(), parts.replication(), parts.channels(), threads.disk());
        threads.repeat(TICK, new SiteKeyKeeper(calls, keys)::tick);
        return new SecondFactorGrpc(calls, keys, staff, threads.signing());
    }

    static SiteKeys keys(
            SiteKeyFiles files, ServerConfig config, Replication replication, PeerChannels channels, Executor disk) {
        return new SiteKeys(
                files,
                () -> {
                    GroupMembers members = replication.members();
                    return members.without(new BrokerId(config.brokerId())).all().stream()
                            .<SiteKeys.OtherBroker>map(
                                    peer -> new SiteKeyLink(peer, members.isVoter(peer.id()), channels))
                            .toList();
                },
                disk);
    }

    private void tick() {
        calls.open(TICK)
                .read(Freshness.STALE, SiteKeyKeeper::inUse)
                .thenAccept(used ->
                        used.value().stream().filter(id -> !found.contains(id)).forEach(this::fetch));
    }

    private static Set<String> inUse(BrokerView view) {
        Set<String> ids = new TreeSet<>(view.security().secondFactors().sealingKeys());
        ids.addAll(view.config().sealingKeys());
        return ids;
    }

    private void fetch(String id) {
        keys.find(id).whenComplete((key, failure) -> {
            if (failure == null && key.isPresent()) {
                found.add(id);
            } else if (reported.add(id)) {
                LOG.warn(
                        "no broker that answers has {}/{}.key, so the authenticator apps and configuration secrets"
                                + " that it seals do not work; after a restore, copy it into the storage directory",
                        SiteKeyFiles.DIRECTORY,
                        id,
                        failure);
            }
        });
    }
}
