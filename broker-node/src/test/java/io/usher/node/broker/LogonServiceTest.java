package io.usher.node.broker;

import static io.usher.node.agent.logon.FakeAccounts.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.read.ListAppender;
import io.grpc.Channel;
import io.grpc.Status;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.node.agent.Agent;
import io.usher.node.agent.AgentQuestions;
import io.usher.node.agent.AgentSettings;
import io.usher.node.agent.AgentThreads;
import io.usher.node.agent.load.UnknownLoadSource;
import io.usher.node.agent.logon.FakeAccounts;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.logon.OneTimePasswords;
import io.usher.node.agent.logon.PamRule;
import io.usher.node.agent.logon.TlsSessionHost;
import io.usher.node.agent.session.SimulatedSessionSource;
import io.usher.node.api.Errors;
import io.usher.node.process.BootClock;
import io.usher.node.process.KernelBootClock;
import io.usher.node.telemetry.SensitiveLogFilter;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.BrokerSecurity;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ControlHostLogonsRequest;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.PrepareLogonResponse;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.ShadowServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.StartShadowRequest;
import io.usher.proto.v1.StartShadowResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * A portal calls broker b2, all agents are connected to b1, and b3 is down. The tests are one story, in which the site
 * gets more hosts.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LogonServiceTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final FakeAccounts lab = new FakeAccounts("vera");
    private final FakeAccounts office = new FakeAccounts("vera", "otto");
    private final AgentThreads threads = AgentThreads.start();
    private final Map<String, Agent> agents = new HashMap<>();
    /** The hash of a sign-in of each session's user. */
    private final Map<String, String> signIns = new HashMap<>();

    private Path folder;
    private FoundedSite site;
    private TlsSessionHost xrdp;
    private byte[] certificate;
    private BrokerConnections connections;
    private Channel portal;

    @BeforeAll
    void foundSite(@TempDir Path temporary) throws Exception {
        folder = temporary;
        site = new FoundedSite(folder);
        site.start("b1", site.all("b1", "b2", "b3"), true);
        FoundedSite.Start second = site.start("b2", site.all("b1", "b2", "b3"), true);
        FoundedSite.Start third = site.start("b3", site.all("b1", "b2", "b3"), true);
        xrdp = new TlsSessionHost();
        certificate = xrdp.renew(folder, "xrdp");
        second.awaitStart();
        third.awaitStart();
        third.stop();
        await().atMost(LIMIT).until(() -> second.acknowledge("empty").isPresent());
        connections = BrokerSecurity.of(Optional.empty(), Optional.empty()).connections("test");
        portal = connections.to(site.at("b2").api().toString());
        for (String pool : List.of("archive", "lab", "office")) {
            PoolServiceGrpc.newBlockingStub(portal)
                    .createPool(CreatePoolRequest.newBuilder().setPoolId(pool).build());
            ResourceServiceGrpc.newBlockingStub(portal)
                    .createResource(CreateResourceRequest.newBuilder()
                            .setResourceId(pool)
                            .setResource(Resource.newBuilder()
                                    .setKind(Resource.Kind.KIND_DESKTOP)
                                    .addPools("pools/" + pool))
                            .build());
        }
    }

    @AfterAll
    void stop() throws IOException {
        agents.values().forEach(Agent::close);
        threads.close();
        connections.close();
        xrdp.close();
        site.close();
    }

    @Test
    @Order(1)
    void anAgentThatAnswersNoQuestionsIsNeverAskedAndTheErrorsSaySo() throws IOException {
        startAgent("mute", "archive", Optional.empty());
        String session = assign("vera", "archive");

        Errors password = Errors.of(() -> check("vera", PASSWORD));
        Errors logon = Errors.of(() -> prepare(session));

        assertThat(password.reason()).isEqualTo("NO_HOST_CHECKS_PASSWORDS");
        assertThat(logon.reason()).isEqualTo("HOST_PREPARES_NO_LOGONS");
        assertThat(List.of(password.code(), logon.code())).containsOnly(Status.Code.FAILED_PRECONDITION);
        assertThatThrownBy(() -> shadow(session)).hasMessageContaining("needs xrdp, and an agent with");
        assertThat(Errors.of(() -> shadow("sessions/s-999-0")).reason()).isEqualTo("SESSION_NOT_FOUND");
    }

    @Test
    @Order(2)
    void theFirstHostThatKnowsTheAccountDecidesAlone() throws IOException {
        startAgent("lab-1", "lab", Optional.of(lab));
        startAgent("lab-2", "lab", Optional.of(lab));
        startAgent("office-1", "office", Optional.of(office));

        CheckPasswordResponse otto = check("Otto", PASSWORD);
        CheckPasswordResponse vera = check("vera", "wrong");

        assertThat(otto.getAccepted()).isTrue();
        assertThat(otto.getAccount()).isEqualTo("otto");
        assertThat(otto.getGroupsList()).containsExactly("otto", "staff");
        assertThat(vera)
                .isEqualTo(CheckPasswordResponse.newBuilder().setAccount("vera").build());
        assertThat(lab.attempts).containsExactly("vera");
        assertThat(office.attempts).containsExactly("otto");
    }

    @Test
    @Order(3)
    void anUnknownNameLooksLikeAWrongPasswordAndTakesAsLong() {
        long begin = System.nanoTime();

        assertThat(check("stranger", PASSWORD)).isEqualTo(CheckPasswordResponse.getDefaultInstance());
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    @Order(4)
    void malformedRequestsAreRefusedWithoutTheirText() {
        assertThat(Errors.of(() -> check("", "")).fields()).containsExactly("user", "password");
        Errors error = Errors.of(() -> check("secret\n", "secret\0"));
        assertThat(error.fields()).containsExactly("user", "password");
        assertThat(error.toString()).doesNotContain("secret");
        assertThat(Errors.of(() -> prepare("vera")).fields()).containsExactly("session");
        assertThat(Errors.of(() -> prepare("sessions/s-999999-0")).reason()).isEqualTo("SESSION_NOT_FOUND");
    }

    @Test
    @Order(5)
    void aLogonIsPreparedWhilePamHangs() {
        CompletableFuture<Void> directory = office.hang();
        office.attempts.clear();
        CompletableFuture<CheckPasswordResponse> waiting = CompletableFuture.supplyAsync(() -> check("otto", PASSWORD));
        await().atMost(LIMIT).until(() -> !office.attempts.isEmpty());

        PrepareLogonResponse logon = prepare(assign("Otto", "office"));

        assertThat(logon.getCertificateSha256().toByteArray()).isEqualTo(certificate);
        assertThat(logon.getAccount()).isEqualTo("otto");
        assertThat(waiting).isNotDone();
        directory.complete(null);
        assertThat(waiting.join().getAccepted()).isTrue();
    }

    @Test
    @Order(6)
    void noPasswordAppearsInAnyLogAtLevelTrace() {
        String session = assign("otto", "office");
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.addFilter(new SensitiveLogFilter());
        log.start();
        Level before = root.getLevel();
        List<Appender<ILoggingEvent>> original = new ArrayList<>();
        root.iteratorForAppenders().forEachRemaining(original::add);
        original.forEach(root::detachAppender);
        root.addAppender(log);
        root.setLevel(Level.TRACE);
        // Commands that ran in this JVM before have given it a level of its own.
        Logger own = (Logger) LoggerFactory.getLogger("io.usher");
        Level ownBefore = own.getLevel();
        own.setLevel(Level.TRACE);
        String once;
        try {
            assertThat(check("otto", PASSWORD).getAccepted()).isTrue();
            once = prepare(session).getOneTimePassword();
        } finally {
            own.setLevel(ownBefore);
            root.setLevel(before);
            root.detachAppender(log);
            original.forEach(root::addAppender);
        }

        String text;
        synchronized (log) {
            text = log.list.stream()
                    .map(event -> event.getFormattedMessage() + ThrowableProxyUtil.asString(event.getThrowableProxy()))
                    .collect(Collectors.joining("\n"));
        }
        assertThat(text).contains("LogonService/CheckPassword", "accepted account=otto");
        for (String secret : List.of(PASSWORD.substring(0, 9), once.substring(0, 16))) {
            assertThat(text)
                    .doesNotContain(secret)
                    .doesNotContain(HexFormat.of().formatHex(secret.getBytes(StandardCharsets.UTF_8)));
        }
    }

    @Test
    @Order(7)
    void aDisabledHostSeesNoPasswords() {
        office.attempts.clear();
        lab.attempts.clear();
        for (String host : List.of("lab-1", "lab-2")) {
            HostServiceGrpc.newBlockingStub(portal)
                    .controlHostLogons(ControlHostLogonsRequest.newBuilder()
                            .setName("hosts/" + host)
                            .setLogonControl(io.usher.proto.v1.LogonControl.LOGON_CONTROL_DISABLED)
                            .build());
        }

        // The broker of the agents learns of the change a moment later.
        await().atMost(LIMIT).until(() -> check("vera", PASSWORD).getAccepted() && office.attempts.contains("vera"));
    }

    @Test
    @Order(8)
    void anAgentThatIsAwayIsWorthAnotherTry() {
        String session = assign("otto", "office");
        CompletableFuture<Void> directory = office.hang();
        office.attempts.clear();
        CompletableFuture<Errors> waiting =
                CompletableFuture.supplyAsync(() -> Errors.of(() -> check("otto", PASSWORD)));
        await().atMost(LIMIT).until(() -> !office.attempts.isEmpty());

        Objects.requireNonNull(agents.remove("office-1")).close();

        for (Errors error :
                List.of(waiting.join(), Errors.of(() -> prepare(session)), Errors.of(() -> check("otto", PASSWORD)))) {
            assertThat(error.code()).isEqualTo(Status.Code.UNAVAILABLE);
            assertThat(error.reason()).isEqualTo("AGENT_UNAVAILABLE");
        }
        directory.complete(null);
    }

    private void startAgent(String host, String pool, Optional<FakeAccounts> accounts) throws IOException {
        BootClock clock = new KernelBootClock();
        Path program = Path.of("src/main/dist/lib", PamRule.PROGRAM).toAbsolutePath();
        Path pam = Files.writeString(folder.resolve(host + ".pam"), PamRule.of(program));
        Optional<LogonAnswers> logons = accounts.map(known -> new LogonAnswers(
                xrdp.certificate(clock),
                Optional.of(known),
                Optional.of(known),
                Optional.of(new OneTimePasswords(folder.resolve(host), pam, clock)),
                true));
        Agent agent = new Agent(
                new AgentSettings(
                        new AgentSettings.ProposedHost(new HostId(host), new PoolId(pool), "127.0.0.1:3389", 0, 0),
                        List.of(site.at("b1").api().toString()),
                        AgentSettings.Timing.DEFAULT),
                new Agent.Parts(
                        new SimulatedSessionSource(),
                        new UnknownLoadSource(),
                        clock,
                        connections,
                        new AgentQuestions(logons, Optional.empty())),
                threads);
        agents.put(host, agent);
        agent.start();
        await().atMost(LIMIT)
                .until(() -> agent.status().toCompletableFuture().join().leaseHeld());
    }

    private StartShadowResponse shadow(String session) {
        return ShadowServiceGrpc.newBlockingStub(portal)
                .startShadow(StartShadowRequest.newBuilder()
                        .setSession(session)
                        .setAttempt(UUID.randomUUID().toString())
                        .build());
    }

    private String assign(String user, String resource) {
        String token = SignInToken.create();
        SignInServiceGrpc.newBlockingStub(portal)
                .createSignIn(CreateSignInRequest.newBuilder()
                        .setToken(token)
                        .setSignIn(SignIn.newBuilder().setUser(user).setMethod(SignIn.Method.METHOD_DIRECTORY))
                        .build());
        String session = SessionServiceGrpc.newBlockingStub(portal)
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser(user)
                        .setResource("resources/" + resource)
                        .build())
                .getAssignment()
                .getSession();
        signIns.put(session, SignInToken.sha256(token));
        return session;
    }

    private CheckPasswordResponse check(String user, String password) {
        return LogonServiceGrpc.newBlockingStub(portal)
                .checkPassword(CheckPasswordRequest.newBuilder()
                        .setUser(user)
                        .setPassword(password)
                        .build());
    }

    private PrepareLogonResponse prepare(String session) {
        return LogonServiceGrpc.newBlockingStub(portal)
                .prepareLogon(PrepareLogonRequest.newBuilder()
                        .setSession(session)
                        .setSignInTokenSha256(signIns.getOrDefault(session, ""))
                        .setOneTimePassword(true)
                        .build());
    }
}
