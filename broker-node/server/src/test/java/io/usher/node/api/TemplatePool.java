package io.usher.node.api;

import static io.usher.node.api.FakeAgent.inventory;
import static io.usher.node.api.FakeAgent.registration;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Command;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.PermitClone;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.Refusal;
import io.usher.core.command.ReportPower;
import io.usher.core.command.ReviewPower;
import io.usher.core.command.UpdatePool;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ApplicationAnswer.Entry;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.Pool;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The pool "lab" with three hosts, for which the test acts as the primary and the hypervisor, and their agents. */
final class TemplatePool implements BrokerAgents {
    static final PoolId ID = new PoolId("lab");

    private final ApiFixture api;
    private final Map<HostId, List<Entry>> running = new ConcurrentHashMap<>();

    /** Runs before a question is answered. */
    Consumer<ApplicationQuestion> onQuestion = _ -> {};

    TemplatePool(ApiFixture api) {
        this.api = api;
    }

    void create(Pool.Builder settings) {
        api.pools()
                .createPool(CreatePoolRequest.newBuilder()
                        .setPoolId(ID.value())
                        .setPool(settings)
                        .build());
    }

    /** Sets the template, whose trial clone is then due. */
    void use(String template) {
        PoolSettings settings = look(view -> view.pool(ID).orElseThrow().settings());
        PowerPolicy policy = settings.powerPolicy().withTemplate(Optional.of(new Machine(template)), 3);
        apply(new UpdatePool(ID, Optional.empty(), "", settings.with(policy)));
        review();
        review();
    }

    /** Starts the clone that is due. Its agent has sent one inventory. */
    FakeAgent start(String id, Entry... applications) {
        HostId host = new HostId(id);
        String uuid = UUID.randomUUID().toString();
        CloneIdentity identity = new CloneIdentity(new Machine("kvm:" + uuid), uuid);
        apply(new PermitClone(host, order(host), identity, "a".repeat(64), Duration.ofSeconds(1)));
        apply(new ReportPower(host, order(host), Optional.empty()));
        FakeAgent agent = new FakeAgent(api);
        ConnectRequest.Builder message = registration(id, "pools/lab", uuid).toBuilder();
        message.getRegisterBuilder().setOneSessionPerUser(true).setSessionHelper(true);
        agent.say(message.build());
        agent.say(inventory(1));
        agent.last(ConnectResponse.MessageCase.INVENTORY_TAKEN);
        install(id, applications);
        return agent;
    }

    /** From now on the clone has these applications, and no others. */
    void install(String id, Entry... applications) {
        running.put(new HostId(id), List.of(applications));
    }

    void passTrial() {
        api.broker.elapse(Duration.ofSeconds(15));
        review();
    }

    void delete(String id) {
        HostId host = new HostId(id);
        api.broker.elapse(Duration.ofSeconds(2));
        apply(new ControlHostPower(host, PowerAction.RESET));
        apply(new PermitPowerCall(host, order(host), Duration.ofSeconds(1)));
        apply(new ReportPower(host, order(host), Optional.empty()));
        running.remove(host);
    }

    private void review() {
        apply(new ReviewPower(List.of()));
    }

    private void apply(Command command) {
        assertThat(api.broker.apply(command).reply()).isNotInstanceOf(Refusal.class);
    }

    private LogPosition order(HostId host) {
        return look(view -> view.host(host).flatMap(Host::power).orElseThrow().order());
    }

    private <T> T look(Function<BrokerView, T> query) {
        return api.broker
                .read(Freshness.STALE, Deadline.after(Duration.ofSeconds(10)), query)
                .toCompletableFuture()
                .join()
                .value();
    }

    @Override
    public CompletionStage<List<SurveyReply>> survey(
            List<HostId> hosts, ApplicationQuestion question, Duration timeout) {
        onQuestion.accept(question);
        return CompletableFuture.completedFuture(hosts.stream()
                .flatMap(host -> Optional.ofNullable(running.get(host))
                        .map(list -> new SurveyReply(host, Optional.of(SampleApplications.answer(list, question)), ""))
                        .stream())
                .toList());
    }

    @Override
    public CompletionStage<List<PasswordHosts>> find(UserName user) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Optional<ConnectRequest.Answer>> ask(HostId host, ConnectResponse.Question question) {
        throw new UnsupportedOperationException();
    }
}
