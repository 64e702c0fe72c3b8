package io.usher.node.api.agent;

import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.UserName;
import io.usher.node.api.call.Call;
import io.usher.node.api.mapping.Names;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.SiteConfigTestResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Completes the test of a directory: asks one host of each pool whether the user that it found could log on there. */
public record HostAccountProbe(Supplier<List<BrokerAgents>> brokers) {
    private static final int MAX_POOLS = 8;

    private record Candidate(BrokerAgents broker, HostId host) {}

    /** Returns a result for each host. A problem is only a warning, since the user may not be meant for that pool. */
    public CompletionStage<List<SiteConfigTestResult>> run(Call call, String user) {
        CompletionStage<Map<PoolId, Candidate>> candidates = CompletableFuture.completedFuture(new TreeMap<>());
        for (BrokerAgents broker : brokers.get()) {
            candidates = candidates.thenCombine(broker.find(new UserName(user)), (pools, found) -> {
                found.stream()
                        .filter(pool -> !pool.best().isEmpty())
                        .forEach(pool -> pools.putIfAbsent(
                                pool.pool(), new Candidate(broker, pool.best().get(0))));
                return pools;
            });
        }
        return candidates.thenCompose(pools -> {
            List<CompletableFuture<SiteConfigTestResult>> asked = pools.values().stream()
                    .limit(MAX_POOLS)
                    .map(one -> ask(call, one, user))
                    .toList();
            return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                    .thenApply(
                            done -> asked.stream().map(CompletableFuture::join).toList());
        });
    }

    private static CompletableFuture<SiteConfigTestResult> ask(Call call, Candidate candidate, String user) {
        Question question = Question.newBuilder().setCheckAccount(user).build();
        return LogonGrpc.within(call.deadline(), candidate.broker().ask(candidate.host(), question))
                .thenApply(answer -> {
                    Optional<String> problem = problem(answer, user);
                    return SiteConfigTestResult.newBuilder()
                            .setMachine(Names.of(candidate.host()))
                            .addSteps(SiteConfigTestResult.Step.newBuilder()
                                    .setTitle("Find the account on the host")
                                    .setWarning(problem.isPresent())
                                    .setDetail(problem.orElse("found")))
                            .build();
                })
                .toCompletableFuture();
    }

    private static Optional<String> problem(Answer answer, String user) {
        return switch (answer.getOutcome()) {
            case OUTCOME_DONE ->
                answer.getPassword().getLacksHome()
                        ? Optional.of(user + " has no home folder; create it on the file server, or for local"
                                + " folders run 'pam-auth-update --enable mkhomedir' on the host")
                        : Optional.empty();
            case OUTCOME_UNKNOWN_ACCOUNT ->
                Optional.of(user + " has no account there; connect the host to the directory, as with sssd");
            case OUTCOME_ACCOUNT_LOCKED -> Optional.of("the account is locked there, or its rules refuse it");
            default -> Optional.of("not checked: " + answer.getFailure());
        };
    }
}
