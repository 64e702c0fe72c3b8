package io.usher.node.api.agent;

import io.usher.core.model.Identifier;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.UserName;
import io.usher.node.api.agent.BrokerAgents.PasswordHosts;
import io.usher.node.api.call.Call;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Deadline;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.GetAccountGroupsResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One check of a password. Looks the name up on one host of each pool, and then on further hosts, whose local accounts
 * may differ. Only the first host that has the account gets the password, so a wrong one counts once.
 */
final class HostPasswordCheck {

    private static final Logger LOG = LoggerFactory.getLogger(HostPasswordCheck.class);
    private static final int MAX_HOSTS = 64;
    private static final int MAX_GROUPS = 1_024;
    private static final int MAX_REFUSAL = 256;
    private static final Answer UNKNOWN =
            Answer.newBuilder().setOutcome(Outcome.OUTCOME_UNKNOWN_ACCOUNT).build();

    private final Question question;
    /** The answer for an account that exists. */
    private final CheckPasswordResponse refusal;

    private final Deadline deadline;
    private final Iterator<Choice> choices;
    /** A pool whose hosts may know the account, and cannot be asked at present. */
    private final Optional<PoolId> unreached;

    /**
     * A host, and the brokers that have a stream of its agent. A stream that the agent has left lasts for a lease.
     *
     * @param isFirst whether it is the best host of its pool
     */
    private record Choice(List<BrokerAgents> brokers, HostId host, boolean isFirst) {
        Choice first() {
            return new Choice(brokers, host, true);
        }
    }

    private record Report(BrokerAgents broker, PasswordHosts found) {}

    private HostPasswordCheck(
            Question question, Deadline deadline, List<Report> reports, Comparator<HostId> preference, String account) {
        this.refusal = CheckPasswordResponse.newBuilder().setAccount(account).build();
        this.question = question;
        this.deadline = deadline;
        Map<PoolId, List<Report>> pools = new TreeMap<>();
        reports.forEach(report -> pools.computeIfAbsent(report.found().pool(), pool -> new ArrayList<>())
                .add(report));
        List<List<Choice>> ranked =
                pools.values().stream().map(pool -> rank(pool, preference)).toList();
        this.choices = Stream.concat(
                        ranked.stream().flatMap(pool -> pool.stream().limit(1).map(Choice::first)),
                        ranked.stream().flatMap(pool -> pool.stream().skip(1)))
                .limit(MAX_HOSTS)
                .toList()
                .iterator();
        this.unreached = pools.entrySet().stream()
                .filter(pool -> isUnreached(pool.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    static CompletionStage<CheckPasswordResponse> run(
            Call call, List<BrokerAgents> brokers, UserName user, CheckPasswordRequest request) {
        return run(
                call,
                brokers,
                user,
                Question.newBuilder().setCheckPassword(request).build(),
                pool -> true);
    }

    /** Asks for the groups of an account, without a password. They are unknown where no host can tell. */
    static CompletionStage<GetAccountGroupsResponse> groups(
            Call call, List<BrokerAgents> brokers, UserName user, List<PoolId> pools) {
        Question question = Question.newBuilder().setCheckAccount(user.value()).build();
        return run(call, brokers, user, question, pools::contains)
                .thenApply(reply -> GetAccountGroupsResponse.newBuilder()
                        .addAllGroups(reply.getGroupsList())
                        .setGroupsUnknown(!reply.getAccepted())
                        .build());
    }

    private static CompletionStage<CheckPasswordResponse> run(
            Call call, List<BrokerAgents> brokers, UserName user, Question question, Predicate<PoolId> isAsked) {
        CompletionStage<List<Report>> reports = CompletableFuture.completedFuture(List.of());
        for (BrokerAgents broker : brokers) {
            reports = reports.thenCombine(
                    broker.find(user),
                    (before, found) -> Stream.concat(
                                    before.stream(),
                                    found.stream()
                                            .filter(pool -> isAsked.test(pool.pool()))
                                            .map(pool -> new Report(broker, pool)))
                            .toList());
        }
        return reports.thenCompose(all -> new HostPasswordCheck(
                        question,
                        call.deadline(),
                        all,
                        LocalAgents.preference(call.names(), user),
                        call.names().user(user))
                .next(false));
    }

    private static List<Choice> rank(List<Report> pool, Comparator<HostId> preference) {
        Map<HostId, List<BrokerAgents>> hosts = new TreeMap<>(preference);
        for (Report report : pool) {
            for (HostId host : report.found().best()) {
                hosts.computeIfAbsent(host, any -> new ArrayList<>()).add(report.broker());
            }
        }
        return hosts.entrySet().stream()
                .limit(PasswordHosts.MAX)
                .map(host -> new Choice(host.getValue(), host.getKey(), false))
                .toList();
    }

    private static boolean isUnreached(List<Report> pool) {
        int connected =
                pool.stream().mapToInt(report -> report.found().connected()).sum();
        return pool.stream().allMatch(report -> report.found().best().isEmpty())
                && pool.stream().anyMatch(report -> report.found().hosts() > connected);
    }

    private CompletionStage<CheckPasswordResponse> next(boolean wasLookedUp) {
        if (deadline.isOver()) {
            throw ApiException.of(ErrorReason.ERROR_REASON_PASSWORD_CHECK_TOO_SLOW);
        }
        if (choices.hasNext()) {
            Choice choice = choices.next();
            return ask(choice).thenCompose(answer -> answered(choice.host(), answer, wasLookedUp));
        }
        if (unreached.isPresent()) {
            throw LogonGrpc.unavailable("the hosts of pool " + unreached.get(), "their agents are not connected");
        }
        if (!wasLookedUp && question.hasCheckPassword()) {
            throw ApiException.of(ErrorReason.ERROR_REASON_NO_HOST_CHECKS_PASSWORDS);
        }
        return CompletableFuture.completedFuture(CheckPasswordResponse.getDefaultInstance());
    }

    private CompletionStage<Answer> ask(Choice choice) {
        if (!question.hasCheckPassword()) {
            return ask(choice, question);
        }
        Question lookUp = Question.newBuilder()
                .setCheckAccount(question.getCheckPassword().getUser())
                .setNameOnly(true)
                .build();
        return ask(choice, lookUp).thenCompose(found -> switch (found.getOutcome()) {
            case OUTCOME_DONE, OUTCOME_ACCOUNT_LOCKED -> ask(choice, question);
            // A further host that does not answer must not turn every mistyped name into an outage.
            default -> CompletableFuture.completedFuture(choice.isFirst() ? found : UNKNOWN);
        });
    }

    private CompletionStage<Answer> ask(Choice choice, Question asked) {
        return AgentSearch.askOnce(choice.brokers(), choice.host(), asked, deadline);
    }

    private CompletionStage<CheckPasswordResponse> answered(HostId host, Answer answer, boolean wasLookedUp) {
        return switch (answer.getOutcome()) {
            case OUTCOME_DONE -> CompletableFuture.completedFuture(verdict(host, answer.getPassword()));
            case OUTCOME_ACCOUNT_LOCKED -> CompletableFuture.completedFuture(refusal);
            case OUTCOME_UNKNOWN_ACCOUNT -> next(true);
            case OUTCOME_TRY_AGAIN -> throw LogonGrpc.unavailable("host " + host, answer.getFailure());
            case OUTCOME_TOO_SLOW -> {
                LOG.warn("host {} has not checked a password in time", host);
                throw ApiException.of(ErrorReason.ERROR_REASON_PASSWORD_CHECK_TOO_SLOW);
            }
            case OUTCOME_IMPOSSIBLE, OUTCOME_TLS_TOO_OLD, OUTCOME_UNSPECIFIED, UNRECOGNIZED -> {
                LOG.warn("host {} could not check a password; the log of its agent says why", host);
                yield next(wasLookedUp);
            }
        };
    }

    private CheckPasswordResponse verdict(HostId host, CheckPasswordResponse reply) {
        if (reply.getPasswordExpired()) {
            return refusal.toBuilder()
                    .setPasswordExpired(true)
                    .setChangeRefusal(Identifier.sanitizeText(reply.getChangeRefusal(), MAX_REFUSAL))
                    .build();
        }
        return reply.getAccepted() && !reply.getAccount().isEmpty()
                ? reply.toBuilder()
                        .setHost(Names.of(host))
                        .clearGroups()
                        .addAllGroups(
                                reply.getGroupsList().stream().limit(MAX_GROUPS).toList())
                        .build()
                : refusal.toBuilder().setAccountLocked(reply.getAccountLocked()).build();
    }
}
