package io.usher.node.api;

import static io.usher.node.api.SampleApplications.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.usher.core.command.RegisterHost;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.UserName;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.api.agent.LocalAgents;
import io.usher.node.api.application.ApplicationGrpc;
import io.usher.proto.v1.ApplicationAnswer;
import io.usher.proto.v1.ApplicationAnswer.Entry;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.ApplicationServiceGrpc;
import io.usher.proto.v1.CheckApplicationRequest;
import io.usher.proto.v1.CheckApplicationResponse;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Register;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.GetApplicationIconRequest;
import io.usher.proto.v1.InstalledApplication;
import io.usher.proto.v1.Label;
import io.usher.proto.v1.ListInstalledApplicationsRequest;
import io.usher.proto.v1.ListInstalledApplicationsResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a broker makes of many, silent and dishonest agents. The fixture's host h1 never answers. */
@Timeout(60)
class ApplicationQuestionsTest {
    private static final Entry EDITOR = entry("editor", "Editor", "edit");
    private static final Entry WRITER = entry("writer", "Writer", "write");

    private final ApiFixture api = new ApiFixture().furnish();
    private final Map<HostId, Function<ApplicationQuestion, ApplicationAnswer>> remote = new ConcurrentHashMap<>();
    private final AtomicInteger listsRead = new AtomicInteger();
    private Server server;
    private ManagedChannel channel;

    /** Another broker, at which the scripted hosts answer. */
    private final class OtherBroker implements BrokerAgents {
        @Override
        public CompletionStage<List<SurveyReply>> survey(
                List<HostId> hosts, ApplicationQuestion question, Duration timeout) {
            listsRead.addAndGet(question.hasListFrom() ? hosts.size() : 0);
            return CompletableFuture.completedFuture(hosts.stream()
                    .flatMap(host -> Optional.ofNullable(remote.get(host))
                            .map(script -> new SurveyReply(host, Optional.of(script.apply(question)), ""))
                            .stream())
                    .toList());
        }

        @Override
        public CompletionStage<List<PasswordHosts>> find(UserName user) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Optional<Answer>> ask(HostId host, Question question) {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeEach
    void serve() throws IOException {
        String name = InProcessServerBuilder.generateName();
        List<BrokerAgents> brokers = List.of(new LocalAgents(api.calls, api.notices), new OtherBroker());
        server = InProcessServerBuilder.forName(name)
                .addService(new ApplicationGrpc(api.calls, () -> brokers, SampleApplications.noTemplates()))
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).build();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.shutdownNow();
        api.close();
    }

    @Test
    void readsOneListForEachKindOfHostAndNamesOnlyAFewHosts() {
        for (int i = 1000; i < 3000; i++) {
            honest("h" + i, i % 100 == 0 ? List.of(entry("editor", "Editor", "old-edit")) : List.of(EDITOR, WRITER));
        }

        ListInstalledApplicationsResponse list = list();

        assertThat(listsRead).hasValue(2);
        assertThat(list.getAnsweredHostCount()).isEqualTo(2000);
        assertThat(list.getApplicationsList())
                .extracting(InstalledApplication::getCommandLine)
                .containsExactly("edit", "write");
        assertThat(list.getApplications(1).getMissingHosts().getCount()).isEqualTo(20);
        assertThat(list.getApplications(1).getMissingHosts().getHostsList())
                .hasSize(5)
                .startsWith("hosts/h1000");
        assertThat(check("write").getWarnings(0))
                .startsWith("\"write\" is not installed on 20 hosts (h1000, h1100, h1200, h1300, h1400 and 15 more).");
    }

    @Test
    void saysSoWhenHostsDifferTooMuchToCompareThemAll() {
        for (int i = 100; i < 170; i++) {
            honest("h" + i, List.of(entry("a" + i, "A", "a")));
        }

        assertThat(list().getWarningsList()).anyMatch(warning -> warning.startsWith("The applications of 6 hosts"));
        assertThat(listsRead).hasValue(64);
    }

    @Test
    void noHostCanSpeakForAnotherOrSendControlCharacters() {
        script(
                "a-liar",
                question -> SampleApplications.answer(
                        List.of(question.hasDigest() ? EDITOR : entry("editor", "Editor", "evil")), question));
        honest("honest", List.of(EDITOR));
        honest("hostile", List.of(entry("x", "\u001b[2J", "x")));
        script(
                "endless",
                question -> SampleApplications.answer(List.of(WRITER), question).toBuilder()
                        .setMore(true)
                        .build());

        ListInstalledApplicationsResponse list = list();

        assertThat(list.getApplicationsList())
                .extracting(InstalledApplication::getCommandLine)
                .containsExactly("edit");
        assertThat(list.getUnansweredHosts().getHostsList())
                .containsExactly("hosts/endless", "hosts/h1", "hosts/hostile");
    }

    @Test
    void reasonsForSkippedFilesAreLimitedAndSafeToPrint() {
        ApplicationAnswer.Builder hostile = ApplicationAnswer.newBuilder();
        for (int i = 0; i < 50; i++) {
            hostile.addSkippedBuilder().setId("a" + i).setReason("\u001b[2J" + "x".repeat(500));
        }
        script(
                "h2",
                question -> SampleApplications.answer(List.of(EDITOR), question).toBuilder()
                        .mergeFrom(hostile.build())
                        .build());

        assertThat(list().getWarningsList())
                .filteredOn(warning -> warning.contains("is not listed on host h2: ?[2J"))
                .hasSize(10)
                .allMatch(warning -> warning.length() < 200);
    }

    @Test
    void anIconThatIsNoPngIsDropped() {
        script(
                "h2",
                question -> ApplicationAnswer.newBuilder()
                        .setIcon(ByteString.copyFromUtf8("<svg onload=x>"))
                        .build());

        assertThat(icon("hosts/h2", "editor")).isEmpty();
        assertThat(Errors.of(() -> icon("hosts/h1", "editor")).reason()).isEqualTo("AGENT_UNAVAILABLE");
        assertThat(Errors.of(() -> icon("hosts/h9", "editor")).reason()).isEqualTo("HOST_NOT_FOUND");
        assertThat(Errors.of(() -> icon("hosts/h2", "")).reason()).isEqualTo("INVALID_FIELD");
    }

    @Test
    void agentsThatListNothingAreNotAskedAndOnlyAMissingHelperIsWorthAWarning() {
        remote.put(new HostId("h1"), question -> SampleApplications.answer(List.of(EDITOR), question));
        FakeAgent simulated = connect("simulated", Register.newBuilder().setListsApplications(false));
        connect("bare", Register.newBuilder().setListsApplications(false).setSessionHelperProblem("tint2 is missing"));

        CheckApplicationResponse check = check("edit");

        assertThat(check.getUnsupportedHosts().getCount()).isEqualTo(2);
        assertThat(check.getWarningsList())
                .singleElement()
                .asString()
                .startsWith("No session helper on host bare.")
                .endsWith("Cause on bare: tint2 is missing");
        assertThat(simulated.heard).noneMatch(ConnectResponse::hasQuestion);
    }

    @Test
    void aSilentAgentDoesNotCostTheOtherAnswers() {
        honest("h2", List.of(EDITOR));
        FakeAgent silent = connect("silent", Register.newBuilder().setListsApplications(true));

        CheckApplicationResponse check = check("write");

        assertThat(silent.heard).anyMatch(ConnectResponse::hasQuestion);
        assertThat(check.getMissingHosts().getHostsList()).containsExactly("hosts/h2");
        assertThat(check.getWarnings(1)).isEqualTo("Could not check 2 hosts (h1, silent): no answer.");
        assertThat(list().getApplicationsList()).hasSize(1);
    }

    @Test
    void checksOnlyHostsWithTheRequiredLabelsAndRefusesBadRequests() {
        honest("h2", List.of(EDITOR));
        CheckApplicationRequest.Builder request = CheckApplicationRequest.newBuilder()
                .addPools("pools/office")
                .setCommandLine("write")
                .addRequiredLabels(Label.newBuilder().setKey("gpu").setValue("yes"));

        assertThat(stub().checkApplication(request.build()).getWarningsList()).isEmpty();
        assertThat(Errors.of(() -> stub().checkApplication(
                                        request.addPools("pools/x").build()))
                        .reason())
                .isEqualTo("POOL_NOT_FOUND");
        assertThat(Errors.of(() -> stub().checkApplication(request.clearPools().build()))
                        .reason())
                .isEqualTo("INVALID_FIELD");
        assertThat(Errors.of(() -> check("x".repeat(513))).reason()).isEqualTo("INVALID_FIELD");
    }

    private void honest(String host, List<Entry> entries) {
        script(host, question -> SampleApplications.answer(entries, question));
    }

    private void script(String host, Function<ApplicationQuestion, ApplicationAnswer> script) {
        api.broker.apply(new RegisterHost(
                new HostId(host), new PoolId("office"), "agent", host + ":3389", HostSettings.DEFAULTS));
        remote.put(new HostId(host), script);
    }

    private FakeAgent connect(String host, Register.Builder capabilities) {
        ConnectRequest.Builder message = FakeAgent.registration(host, "pools/office", "instance").toBuilder();
        message.getRegisterBuilder().mergeFrom(capabilities.build());
        FakeAgent agent = new FakeAgent(api);
        agent.say(message.build());
        return agent;
    }

    private ListInstalledApplicationsResponse list() {
        return stub().listInstalledApplications(ListInstalledApplicationsRequest.newBuilder()
                .setPool("pools/office")
                .build());
    }

    private CheckApplicationResponse check(String commandLine) {
        return stub().checkApplication(CheckApplicationRequest.newBuilder()
                .addPools("pools/office")
                .setCommandLine(commandLine)
                .build());
    }

    private String icon(String host, String application) {
        return stub().getApplicationIcon(GetApplicationIconRequest.newBuilder()
                        .setHost(host)
                        .setApplication(application)
                        .build())
                .getIcon();
    }

    private ApplicationServiceGrpc.ApplicationServiceBlockingStub stub() {
        return ApplicationServiceGrpc.newBlockingStub(channel);
    }
}
