package io.usher.it.campaign;

import io.usher.it.client.CallOutcome;
import io.usher.it.client.UsherClient;
import io.usher.it.cluster.Membership;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.proto.v1.AddBrokerRequest;
import io.usher.proto.v1.AddBrokerResponse;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.RemoveBrokerRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Replaces a broker as an administrator does who reuses its machine. One thread at a time. */
final class Replacement {
    private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

    private final LoadedSite site;
    private final TestCluster cluster;
    private final UsherClient administrator;
    private int replaced;

    Replacement(LoadedSite site) {
        this.site = site;
        this.cluster = site.cluster();
        this.administrator = cluster.client();
    }

    /** Removes the broker, dead or alive, and starts its successor. Returns what adds that to the site. */
    Runnable replace(ServerProcess victim, Step step) {
        site.allowToStop(victim);
        if (step.oneOf(List.of(true, false))) {
            site.kill(victim);
        }
        RemoveBrokerRequest removal = Membership.removal(victim);
        site.await(
                "the removal of " + victim,
                () -> administrator.call(BrokerServiceGrpc.getRemoveBrokerMethod(), removal, CALL_LIMIT)
                        instanceof CallOutcome.Answered);
        site.kill(victim);
        cluster.disk(victim).erase();
        cluster.reinstall(
                victim, victim.machine() + "-" + ++replaced, site.others(victim).get(0));
        site.start(victim);
        return () -> add(victim, step);
    }

    private void add(ServerProcess joiner, Step step) {
        site.await(
                joiner + " to wait for its vote",
                () -> cluster.statuses()
                                .getOrDefault(joiner.id(), BrokerStatus.getDefaultInstance())
                                .getRole()
                        == BrokerStatus.Role.ROLE_STANDBY);
        AddBrokerRequest addition = Membership.addition(joiner);
        if (step.isHarsh()) {
            ServerProcess primary = cluster.awaitPrimary();
            CompletableFuture<Boolean> interrupted = CompletableFuture.supplyAsync(() -> votes(addition));
            LoadedSite.hold(step.hold().dividedBy(10));
            site.cutPower(primary);
            site.start(primary);
            interrupted.join();
        }
        site.await("a vote for " + joiner, () -> votes(addition));
    }

    private boolean votes(AddBrokerRequest addition) {
        return administrator.call(BrokerServiceGrpc.getAddBrokerMethod(), addition, CALL_LIMIT)
                        instanceof CallOutcome.Answered<AddBrokerResponse> answered
                && answered.answer().getState() == AddBrokerResponse.State.STATE_VOTING;
    }
}
