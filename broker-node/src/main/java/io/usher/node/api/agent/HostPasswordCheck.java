package io.usher.node.api.agent;

import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.UserName;
import io.usher.node.api.agent.BrokerAgents.PasswordHosts;
import io.usher.node.api.call.Call;
import io.usher.node.api.error.ApiException;
import io.usher.node.replication.Deadline;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One check of a password. Asks one host of each pool, one after another, until a host knows the account: a wrong
 * password must count once only.
 */
final class HostPasswordCheck {

    private static final Logger LOG = LoggerFactory.getLogger(HostPasswordCheck.class);
    private static final int MOST_POOLS = 64;
    private static final int MOST_GROUPS = 1_024;

    private final Question question;
    private final Deadline deadline;
    private final Iterator<Choice> choices;
    /** A pool whose hosts may know the account, and cannot be asked at present. */
    private final Optional<PoolId> unreached;

    /** A host, and the broker that has its stream. */
    private record Choice(BrokerAgents broker, HostId host) {}

    private record Report(BrokerAgents broker, PasswordHosts found) {
        Stream<Choice> choice() {
            return found.host().stream().map(host -> new Choice(broker, host));
        }
    }

    private HostPasswordCheck(
            Question question, Deadline deadline, List<Report> reports, Comparator<HostId> preference) {
        this.question = question;
        this.deadline = deadline;
        Map<PoolId, List<Report>> pools = new TreeMap<>();
        reports.forEach(report -> pools.computeIfAbsent(report.found().pool(), pool -> new ArrayList<>())
                .add(report));
        this.choices = pools.values().stream()
                .flatMap(pool ->
                        pool.stream()
                                .flatMap(Report::choice)
                                .min(Comparator.comparing(Choice::host, preference))
                                .stream())
                .limit(MOST_POOLS)
                .toList()
                .iterator();
        this.unreached = pools.entrySet().stream()
                .filter(pool -> isUnreached(pool.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    static CompletionStage<CheckPasswordResponse> run(
            Call call, List<BrokerAgents> brokers, UserName user, CheckPasswordRequest request) {
        CompletionStage<List<Report>> reports = CompletableFuture.completedFuture(List.of());
        for (BrokerAgents broker : brokers) {
            reports = reports.thenCombine(
                    broker.find(user),
                    (before, found) -> Stream.concat(
                                    before.stream(), found.stream().map(pool -> new Report(broker, pool)))
                            .toList());
        }
        Question question = Question.newBuilder().setCheckPassword(request).build();
        return reports.thenCompose(
                all -> new HostPasswordCheck(question, call.deadline(), all, LocalAgents.preference(call.names(), user))
                        .next(false));
    }

    private static boolean isUnreached(List<Report> pool) {
        int connected =
                pool.stream().mapToInt(report -> report.found().connected()).sum();
        return pool.stream().allMatch(report -> report.found().host().isEmpty())
                && pool.stream().anyMatch(report -> report.found().hosts() > connected);
    }

    private CompletionStage<CheckPasswordResponse> next(boolean wasLookedUp) {
        if (deadline.isOver()) {
            throw ApiException.of(ErrorReason.ERROR_REASON_PASSWORD_CHECK_TOO_SLOW);
        }
        if (choices.hasNext()) {
            Choice choice = choices.next();
            return LogonGrpc.within(deadline, choice.broker().ask(choice.host(), question))
                    .thenCompose(answer -> answered(choice.host(), answer, wasLookedUp));
        }
        if (unreached.isPresent()) {
            throw LogonGrpc.unavailable("the hosts of pool " + unreached.get(), "their agents are not connected");
        }
        if (!wasLookedUp) {
            throw ApiException.of(ErrorReason.ERROR_REASON_NO_HOST_CHECKS_PASSWORDS);
        }
        return CompletableFuture.completedFuture(CheckPasswordResponse.getDefaultInstance());
    }

    private CompletionStage<CheckPasswordResponse> answered(HostId host, Answer answer, boolean wasLookedUp) {
        return switch (answer.getOutcome()) {
            case OUTCOME_DONE -> CompletableFuture.completedFuture(verdict(answer.getPassword()));
            case OUTCOME_UNKNOWN_ACCOUNT -> next(true);
            case OUTCOME_TRY_AGAIN -> throw LogonGrpc.unavailable("host " + host, answer.getFailure());
            case OUTCOME_TOO_SLOW -> {
                LOG.warn("host {} has not checked a password in time", host);
                throw ApiException.of(ErrorReason.ERROR_REASON_PASSWORD_CHECK_TOO_SLOW);
            }
            case OUTCOME_IMPOSSIBLE, OUTCOME_UNSPECIFIED, UNRECOGNIZED -> {
                LOG.warn("host {} could not check a password; the log of its agent says why", host);
                yield next(wasLookedUp);
            }
        };
    }

    private static CheckPasswordResponse verdict(CheckPasswordResponse told) {
        return told.getAccepted() && !told.getAccount().isEmpty()
                ? told.toBuilder()
                        .clearGroups()
                        .addAllGroups(
                                told.getGroupsList().stream().limit(MOST_GROUPS).toList())
                        .build()
                : CheckPasswordResponse.getDefaultInstance();
    }
}
