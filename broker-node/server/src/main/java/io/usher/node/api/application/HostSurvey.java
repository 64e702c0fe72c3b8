package io.usher.node.api.application;

import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.api.agent.BrokerAgents.SurveyReply;
import io.usher.node.replication.Deadline;
import io.usher.proto.v1.ApplicationAnswer;
import io.usher.proto.v1.ApplicationQuestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Sends one request to several hosts, whichever brokers their agents are connected to.
 *
 * @param standIns answer for hosts whose clones do not run
 */
record HostSurvey(List<BrokerAgents> brokers, Map<HostId, TemplateCatalog> standIns) {
    /** The replies of this many hosts fit into one message between brokers. Further hosts count as unanswered. */
    private static final int MAX_HOSTS = 10_000;

    /**
     * The outcome for a set of hosts, each of which is in one of the first three components.
     *
     * @param helperProblems why hosts have no session helper
     */
    record Result(
            Map<HostId, ApplicationAnswer> answers,
            List<HostId> unanswered,
            List<HostId> unsupported,
            Map<HostId, String> helperProblems) {}

    HostSurvey(List<BrokerAgents> brokers) {
        this(brokers, Map.of());
    }

    /** Asks the hosts that are up and have an agent, and those for which a template answers. */
    CompletionStage<Result> askAll(List<Host> hosts, ApplicationQuestion question, Deadline deadline) {
        List<HostId> asked = hosts.stream()
                .filter(host -> (host.isUp() && !isAgentless(host)) || standIns.containsKey(host.id()))
                .map(Host::id)
                .sorted(Comparator.comparing(HostId::value))
                .limit(MAX_HOSTS)
                .toList();
        return replies(asked, question, deadline).thenApply(replies -> result(hosts, replies));
    }

    /** Asks one host; empty if it does not answer. */
    CompletionStage<Optional<ApplicationAnswer>> ask(HostId host, ApplicationQuestion question, Deadline deadline) {
        return replies(List.of(host), question, deadline)
                .thenApply(replies -> Optional.ofNullable(replies.get(host)).flatMap(SurveyReply::answer));
    }

    private CompletionStage<Map<HostId, SurveyReply>> replies(
            List<HostId> hosts, ApplicationQuestion question, Deadline deadline) {
        List<HostId> running =
                hosts.stream().filter(host -> !standIns.containsKey(host)).toList();
        return repliesOfAgents(running, question, deadline).thenApply(ofAgents -> {
            Map<HostId, SurveyReply> replies = new HashMap<>(ofAgents);
            for (HostId host : hosts) {
                Optional.ofNullable(standIns.get(host))
                        .flatMap(catalog -> catalog.answer(question)
                                .map(answer -> new SurveyReply(host, Optional.of(answer), catalog.helperProblem())))
                        .ifPresent(reply -> replies.put(host, reply));
            }
            return replies;
        });
    }

    /** Ends as soon as every host has replied, so that a broker that hangs costs no time unless it has agents. */
    private CompletionStage<Map<HostId, SurveyReply>> repliesOfAgents(
            List<HostId> hosts, ApplicationQuestion question, Deadline deadline) {
        if (hosts.isEmpty() || deadline.isOver()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        // Brokers stop waiting earlier, so that one slow host does not cost the replies of the others.
        Duration timeout = deadline.remaining().multipliedBy(3).dividedBy(4);
        Map<HostId, SurveyReply> replies = new ConcurrentHashMap<>();
        CompletableFuture<Boolean> complete = new CompletableFuture<>();
        CompletableFuture<?>[] asked = brokers.stream()
                .map(broker -> broker.survey(hosts, question, timeout).toCompletableFuture())
                .map(survey -> survey.thenAccept(found -> {
                    found.forEach(reply -> replies.putIfAbsent(reply.host(), reply));
                    if (replies.size() == hosts.size()) {
                        complete.complete(true);
                    }
                }))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.anyOf(complete, CompletableFuture.allOf(asked))
                .completeOnTimeout(false, deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)
                // Leaves the thread of a timer or of an agent's stream.
                .thenApplyAsync(ended -> Map.copyOf(replies));
    }

    private static Result result(List<Host> hosts, Map<HostId, SurveyReply> replies) {
        Result result = new Result(new HashMap<>(), new ArrayList<>(), new ArrayList<>(), new HashMap<>());
        for (Host host : hosts) {
            SurveyReply reply = replies.get(host.id());
            if (reply == null) {
                (isAgentless(host) ? result.unsupported() : result.unanswered()).add(host.id());
                continue;
            }
            reply.answer()
                    .ifPresentOrElse(
                            answer -> result.answers().put(host.id(), answer),
                            () -> result.unsupported().add(host.id()));
            if (!reply.helperProblem().isEmpty()) {
                result.helperProblems().put(host.id(), reply.helperProblem());
            }
        }
        return result;
    }

    private static boolean isAgentless(Host host) {
        return host.settings().agentlessAddress().isPresent();
    }
}
