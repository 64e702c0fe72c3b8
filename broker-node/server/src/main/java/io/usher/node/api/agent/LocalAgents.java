package io.usher.node.api.agent;

import com.google.common.collect.Comparators;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Calls;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectResponse.Question;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/** The agents connected to this broker. Thread-safe. */
public final class LocalAgents implements BrokerAgents {

    private static final Duration TO_READ = Duration.ofSeconds(1);

    private final Calls calls;
    private final AgentNotices streams;

    public LocalAgents(Calls calls, AgentNotices streams) {
        this.calls = calls;
        this.streams = streams;
    }

    @Override
    public CompletionStage<List<PasswordHosts>> find(UserName user) {
        return calls.open(TO_READ)
                .read(
                        Freshness.STALE,
                        view -> view.pools().stream()
                                .map(pool -> find(view, pool.id(), user))
                                .filter(found -> found.hosts() > 0)
                                .toList())
                .thenApply(ReadResult::value);
    }

    private PasswordHosts find(BrokerView view, PoolId pool, UserName user) {
        List<HostId> hosts = view.hostsOf(pool).stream()
                .filter(host -> maySee(view, host, user))
                .map(Host::id)
                .toList();
        List<HostId> connected = hosts.stream()
                .filter(host -> streams.questionsTo(host).isPresent())
                .toList();
        return new PasswordHosts(
                pool,
                hosts.size(),
                connected.size(),
                connected.stream()
                        .filter(host -> streams.questionsTo(host)
                                .filter(OpenQuestions::checksPasswords)
                                .isPresent())
                        .collect(Comparators.least(PasswordHosts.MAX, preference(view.names(), user))));
    }

    /** The owner of a dedicated host may be root there, and a disabled host may have been shut out for a reason. */
    static boolean maySee(BrokerView view, Host host, UserName user) {
        BindingOwner self = new BindingOwner(DedicationMode.USER, NameForm.lowerCase(user.value()));
        return host.isUp()
                && host.settings().agentlessAddress().isEmpty()
                && host.settings().logonControl() != LogonControl.DISABLED
                && view.bindings().find(host.id()).stream()
                        .allMatch(bound -> bound.owner().isSame(self, view.names()));
    }

    /**
     * Rendezvous hashing: users are spread over the hosts, and all attempts for one name reach the same host, whose PAM
     * counts the failures.
     */
    static Comparator<HostId> preference(NameForm names, UserName user) {
        int seed = names.user(NameForm.lowerCase(user.value())).hashCode();
        return Comparator.<HostId>comparingLong(host ->
                        new SplittableRandom(((long) seed << 32) + host.value().hashCode()).nextLong())
                .thenComparing(HostId::value);
    }

    @Override
    public CompletionStage<Optional<Answer>> ask(HostId host, Question question) {
        return streams.questionsTo(host)
                .map(agent -> agent.ask(question).thenApply(Optional::of))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    @Override
    public CompletionStage<List<SurveyReply>> survey(
            List<HostId> hosts, ApplicationQuestion question, Duration timeout) {
        Queue<SurveyReply> replies = new ConcurrentLinkedQueue<>();
        CompletableFuture<?>[] asked = hosts.stream()
                .flatMap(host -> streams.questionsTo(host).map(agent -> agent.survey(host, question)).stream())
                .map(reply ->
                        reply.thenAccept(found -> found.ifPresent(replies::add)).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(asked)
                .thenApply(all -> true)
                .completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS)
                .thenApply(isComplete -> List.copyOf(replies));
    }
}
