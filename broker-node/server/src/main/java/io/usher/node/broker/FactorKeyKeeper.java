package io.usher.node.broker;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.api.access.StaffAccounts;
import io.usher.node.api.call.Calls;
import io.usher.node.api.factor.SecondFactorGrpc;
import io.usher.node.factor.FactorKeyFiles;
import io.usher.node.factor.FactorKeys;
import io.usher.node.peer.FactorKeyLink;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupMembers;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the keys of second factors that this broker lacks, so that they outlive the brokers that made them. */
final class FactorKeyKeeper {

    private static final Duration TICK = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(FactorKeyKeeper.class);

    private final Calls calls;
    private final FactorKeys keys;
    private final Set<String> found = ConcurrentHashMap.newKeySet();
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    private FactorKeyKeeper(Calls calls, FactorKeys keys) {
        this.calls = calls;
        this.keys = keys;
    }

    /** Returns the service for second factors, and keeps its keys complete from now on. */
    static SecondFactorGrpc serve(
            Calls calls,
            FactorKeyFiles files,
            StaffAccounts staff,
            BrokerServices.Foundation parts,
            BrokerThreads threads) {
        FactorKeys keys = keys(files, parts, threads.disk());
        threads.repeat(TICK, new FactorKeyKeeper(calls, keys)::tick);
        return new SecondFactorGrpc(calls, keys, staff, threads.signing());
    }

    private static FactorKeys keys(FactorKeyFiles files, BrokerServices.Foundation parts, Executor disk) {
        return new FactorKeys(
                files,
                () -> {
                    GroupMembers members = parts.replication().members();
                    return members.without(new BrokerId(parts.config().brokerId())).all().stream()
                            .<FactorKeys.OtherBroker>map(
                                    peer -> new FactorKeyLink(peer, members.isVoter(peer.id()), parts.channels()))
                            .toList();
                },
                disk);
    }

    private void tick() {
        calls.open(TICK)
                .read(Freshness.STALE, view -> view.security().secondFactors().sealingKeys())
                .thenAccept(used ->
                        used.value().stream().filter(id -> !found.contains(id)).forEach(this::fetch));
    }

    private void fetch(String id) {
        keys.find(id).whenComplete((key, failure) -> {
            if (failure == null && key.isPresent()) {
                found.add(id);
            } else if (reported.add(id)) {
                LOG.warn(
                        "no broker that answers has {}/{}.key, so codes of authenticator apps cannot be"
                                + " checked; after a restore, copy it into the storage directory",
                        FactorKeyFiles.DIRECTORY,
                        id,
                        failure);
            }
        });
    }
}
