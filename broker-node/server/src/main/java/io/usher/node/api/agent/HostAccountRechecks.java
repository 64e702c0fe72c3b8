package io.usher.node.api.agent;

import io.usher.core.command.DeleteSignIn;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.SignIn;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the sign-ins of host accounts that were locked, have expired or were deleted. Every broker asks the agents that
 * are connected to it, so that each sign-in is checked once. Without a clear answer a sign-in stays. Thread-safe.
 */
public final class HostAccountRechecks {

    public static final Duration INTERVAL = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger(HostAccountRechecks.class);
    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    private final Calls calls;
    private final BrokerAgents agents;

    /** Hosts that have not answered all questions of an earlier round yet. */
    private final Set<HostId> busy = ConcurrentHashMap.newKeySet();

    /** @param agents those of this broker */
    public HostAccountRechecks(Calls calls, BrokerAgents agents) {
        this.calls = calls;
        this.agents = agents;
    }

    /** Starts a round. Does not block. */
    public void tick() {
        calls.open(TIME_LIMIT)
                .read(Freshness.STALE, HostAccountRechecks::byHost)
                .thenAccept(found -> found.value().forEach(this::check))
                .exceptionally(failure -> {
                    LOG.debug("host accounts were not rechecked", failure);
                    return null;
                });
    }

    private static Map<HostId, List<SignIn>> byHost(BrokerView view) {
        Map<HostId, List<SignIn>> signIns = new TreeMap<>();
        for (SignIn signIn : view.security().signIns().all()) {
            if (!signIn.isOver(view.now())) {
                judge(view, signIn)
                        .ifPresent(host -> signIns.computeIfAbsent(host, id -> new ArrayList<>())
                                .add(signIn));
            }
        }
        return signIns;
    }

    /** The host that accepted the password, or while that is lost another one of its pool. */
    private static Optional<HostId> judge(BrokerView view, SignIn signIn) {
        return signIn.claims()
                .host()
                .flatMap(view::host)
                .flatMap(voucher -> voucher.isUp()
                        ? Optional.of(voucher.id())
                        : view.hostsOf(voucher.pool()).stream()
                                .filter(host -> LocalAgents.maySee(view, host, signIn.user()))
                                .map(Host::id)
                                .min(LocalAgents.preference(view.names(), signIn.user())));
    }

    /** One after another, so that the host has room for people who sign in. */
    private void check(HostId host, List<SignIn> signIns) {
        if (!busy.add(host)) {
            return;
        }
        CompletionStage<Void> done = CompletableFuture.completedFuture(null);
        for (SignIn signIn : signIns) {
            done = done.thenCompose(previous -> check(host, signIn));
        }
        done.whenComplete((all, failure) -> {
            busy.remove(host);
            if (failure != null) {
                LOG.warn("the accounts of host {} were not rechecked: {}", host, failure.toString());
            }
        });
    }

    private CompletionStage<Void> check(HostId host, SignIn signIn) {
        Question question =
                Question.newBuilder().setCheckAccount(signIn.user().value()).build();
        return agents.ask(host, question)
                .thenCompose(
                        answer -> answer.filter(HostAccountRechecks::isGone).isPresent()
                                ? end(host, signIn)
                                : CompletableFuture.completedFuture(null));
    }

    private static boolean isGone(Answer answer) {
        return answer.getOutcome() == Outcome.OUTCOME_ACCOUNT_LOCKED
                || answer.getOutcome() == Outcome.OUTCOME_UNKNOWN_ACCOUNT;
    }

    private CompletionStage<Void> end(HostId host, SignIn signIn) {
        return calls.open(TIME_LIMIT)
                .submit(new DeleteSignIn(signIn.tokenSha256()))
                .thenApply(Call::accepted)
                .thenAccept(ended -> LOG.info(
                        "ended a sign-in of user '{}': the account on host {} is locked, expired or deleted",
                        signIn.user(),
                        host));
    }
}
