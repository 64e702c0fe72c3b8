package io.usher.node.agent;

import static io.usher.node.agent.AgentFixture.ticket;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.security.UserName;
import io.usher.node.agent.launch.HelperSetup;
import io.usher.node.agent.session.HostConnection;
import io.usher.node.agent.session.UserMessage;
import io.usher.node.agent.session.XDisplay;
import io.usher.node.ticket.TicketCodec;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import io.usher.proto.v1.ConnectRequest.MessageCase;
import io.usher.proto.v1.ConnectResponse.RedeemResult;
import io.usher.proto.v1.Launch;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How an agent opens resources through session helpers, over a real socket. */
@Timeout(60)
class AgentLaunchTest {
    /** The kernel names the user of a helper, so the session has to belong to the user of this test. */
    private static final String USER = System.getProperty("user.name");

    private static final String NOTHING = "'handled':null,'starting':[],'running':[]";
    private static final String OPEN_EDITOR =
            "{'launch':'100-0','type':'application','resource':'editor','name':'EDITOR','command':'run editor'}";

    @TempDir
    private Path directory;

    private final AgentFixture fixture = new AgentFixture();
    private final List<FakeHelper> helpers = new ArrayList<>();

    @BeforeEach
    void startOnAHostWithTheHelper() throws IOException {
        for (String program : List.of("python3", "openbox", "tint2", "wmctrl", "xprop", "session/usher-session")) {
            install(program);
        }
        Path sesman = Files.writeString(
                directory.resolve("sesman.ini"),
                "[Globals]\nDefaultWindowManager=" + directory.resolve("session/usher-session"));
        fixture.startAnewOn(new XrdpHost(new HelperSetup(sesman, List.of(directory), socket()), true));
        fixture.awaitLease();
    }

    @AfterEach
    void stop() throws IOException {
        fixture.close();
        for (FakeHelper helper : helpers) {
            helper.close();
        }
    }

    @Test
    void registersAgainWhenTheHelperStopsWorking() throws IOException {
        ConnectRequest.Register first =
                fixture.current().heard(MessageCase.REGISTER).get(0).getRegister();
        assertThat(first.getSessionHelper()).isTrue();
        assertThat(first.getOneSessionPerUser()).isTrue();

        Files.delete(directory.resolve("tint2"));
        Files.delete(directory.resolve("xprop"));
        awaitProblem("install these packages on the host: tint2 x11-utils");

        Files.writeString(directory.resolve("sesman.ini"), "[Globals]\nDefaultWindowManager=startwm.sh");
        awaitProblem("xrdp does not start the session helper; run 'usher host setup' on the host");
    }

    @Test
    void opensEachApplicationOnceAndReportsWhatRuns() throws IOException {
        admit(100, application("editor"));
        startSession();
        FakeHelper helper = connect(NOTHING);
        assertThat(helper.next()).contains(OPEN_EDITOR);
        awaitEntry(
                entry -> assertThat(entry.getOpenResources().getStartingList()).containsExactly("resources/editor"));

        helper.report("'handled':'100-0','starting':[],'running':['editor']");
        awaitEntry(
                entry -> assertThat(entry.getOpenResources().getRunningList()).containsExactly("resources/editor"));
        helper.close();
        awaitEntry(entry -> assertThat(entry.hasOpenResources()).isFalse());

        FakeHelper again = connect("'handled':'100-0','starting':[],'running':['editor']");
        admit(101, launch(Launch.Kind.KIND_DESKTOP, "office"));
        assertThat(again.next()).contains("{'launch':'101-0','type':'desktop','resource':'office'}");

        again.report("'handled':'101-0','starting':[],'running':['office']");
        awaitEntry(entry -> {
            assertThat(entry.getOpenResources().getRunningList()).containsExactly("resources/office");
            assertThat(entry.getOpenResources().getStartingList()).isEmpty();
        });
    }

    @Test
    void givesALaunchThatWasNotAcknowledgedToTheNextHelper() throws IOException {
        admit(100, application("editor"));
        startSession();
        try (FakeHelper ending = connect(NOTHING)) {
            assertThat(ending.next()).contains(OPEN_EDITOR);
        }

        assertThat(connect(NOTHING).next()).contains(OPEN_EDITOR);
    }

    @Test
    void opensTheApplicationOfAFileWhoseClientIsBackAfterADialog() throws IOException {
        String file = TicketCodec.forFile(ticket(100));
        fixture.answerRedemptions(application("editor"));
        fixture.leave((Entry.Granted) fixture.admit(file), true);
        fixture.passTo(Duration.ofSeconds(15));
        fixture.answerRedemptions(FakeBroker.refusal("TICKET_USED"));
        fixture.connect(((Entry.Granted) fixture.admit(file)).session());

        startSession();
        assertThat(connect(NOTHING).next()).contains(OPEN_EDITOR);
    }

    @Test
    void keepsALaunchWhileItsUserTypesThePassword() throws IOException {
        fixture.connect(admit(100, application("editor")).session());
        fixture.passTo(Duration.ofSeconds(15));

        startSession();
        assertThat(connect(NOTHING).next()).contains(OPEN_EDITOR);
    }

    @Test
    void dropsTheLaunchOfAFailedLogon() throws IOException {
        Entry.Granted failed = admit(99, application("ledger"));
        fixture.connect(failed.session());
        awaitObservation();
        fixture.leave(failed, true);
        awaitObservation();

        admit(100, application("editor"));
        startSession();
        assertThat(connect(NOTHING).next()).contains(OPEN_EDITOR);
    }

    @Test
    void waitsForTheLaunchOfAUserWhoWasAdmittedWithoutABroker() throws IOException {
        assertThat(fixture.admit(ticket(100))).isInstanceOf(Entry.Granted.class);
        startSession();
        FakeHelper helper = connect(NOTHING);
        fixture.passStep();
        fixture.passStep();

        fixture.answer(fixture.current().heard(MessageCase.REDEEM).get(0).getRedeem(), application("editor"));
        assertThat(helper.next()).contains(OPEN_EDITOR);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void startsTheDesktopWithoutALaunchOnlyIfThePoolPublishesOne(boolean isPublished) throws IOException {
        admit(
                100,
                FakeBroker.entryFor(USER).toBuilder()
                        .setApplicationsOnly(!isPublished)
                        .build());
        startSession();

        assertThat(connect(NOTHING).next()).contains("{'type':'no-launch','desktop':" + isPublished + "}");
    }

    @Test
    void startsNoDesktopForAReconnectToASessionThatHasEnded() throws IOException {
        admit(100, launch(Launch.Kind.KIND_RAISE, "editor"));
        startSession();
        FakeHelper helper = connect(NOTHING);

        assertThat(helper.next()).contains("{'launch':'100-0','type':'raise','resource':'editor'}");
        assertThat(helper.next()).contains("{'type':'no-launch','desktop':false}");
    }

    @Test
    void reportsAFailureInAFormThatBrokersAccept() throws IOException {
        startSession();
        connect(NOTHING + ",'failure':{'launch':'100-0','resource':'ledger','exitCode':127,'error':'a\\u001bb"
                + "x".repeat(252) + "\\ud83d\\ude00'}");

        awaitEntry(entry -> assertThat(entry.getFailedLaunch())
                .isEqualTo(ConnectRequest.FailedLaunch.newBuilder()
                        .setFence("100-0")
                        .setResource("resources/ledger")
                        .setExitCode(127)
                        .setError("a b" + "x".repeat(252))
                        .build()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nonsense\n",
                "{'type':'state'}\n",
                "{'type':'state','display':10,'running':['No Such Id']}\n",
                "{'type':'state','display':10,'failure':{'launch':'soon','resource':'editor'}}\n"
            })
    void disconnectsAHelperThatSendsNonsense(String line) throws IOException {
        startSession();
        FakeHelper helper = connect("'running':['editor']");
        helper.send(line);

        assertThat(helper.next()).isEmpty();
        connect("'running':['ledger']").send("{'type':'of a later version'}\n");
        awaitEntry(
                entry -> assertThat(entry.getOpenResources().getRunningList()).containsExactly("resources/ledger"));
    }

    @Test
    void disconnectsAHelperWhoseLineNeverEnds() throws IOException {
        startSession();
        FakeHelper helper = connect("'running':['editor']");
        helper.send("x".repeat(64 << 10));

        assertThat(helper.next()).isEmpty();
    }

    @Test
    void tellsAProcessNothingAboutTheSessionOfAnotherUser() throws IOException {
        admit(100, application("editor").toBuilder().setUser("bob").build());
        fixture.displays.put(
                fixture.sessions.arrive(new UserName("bob")), new XDisplay(10, fixture.now(), Optional.empty()));
        FakeHelper helper = connect("'running':['editor']");
        fixture.passTo(Duration.ofSeconds(15));

        assertThat(helper.next()).isEmpty();
        assertThat(fixture.current().lastInventory().getEntries(0).hasOpenResources())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void endsANewSessionThatRunsAProgramOfTheClientAndFreesItsSeat(boolean isAttached) {
        fixture.stopClock();
        String key = fixture.sessions.arrive(new UserName(USER));
        if (!isAttached) {
            fixture.sessions.disconnect(key);
        }
        awaitObservation();
        admit(100, application("editor"));
        fixture.displays.put(key, new XDisplay(10, fixture.now(), Optional.of("xterm")));

        await().untilAsserted(() -> assertThat(fixture.resets).containsExactly(key));
        awaitEntry(entry -> assertThat(entry.getFailedLaunch().getError()).contains("alternate shell"));
        fixture.sessions.end(key);
        await().untilAsserted(() ->
                assertThat(fixture.current().lastInventory().getEntriesList()).isEmpty());
    }

    @Test
    void keepsASessionInWhichTheClientStartedTheCommandOfTheSite() {
        admit(100, application("editor"));
        startSession(fixture.now(), Optional.of("run editor"));
        awaitObservation();
        awaitObservation();

        assertThat(fixture.resets).isEmpty();
    }

    @Test
    void keepsASessionFromBeforeTheHelperAndSaysWhyNothingOpens() {
        startSession(fixture.now().minusHours(1), Optional.of("run ledger"));
        admit(100, application("editor"));
        fixture.passTo(Duration.ofSeconds(6));

        awaitEntry(entry -> assertThat(entry.getFailedLaunch().getError()).contains("log off and on again"));
        await().untilAsserted(() -> assertThat(fixture.sessions.messages())
                .extracting(UserMessage::text)
                .containsExactly("EDITOR could not be started. Save your work, log off, and open it again."));
        assertThat(fixture.resets).isEmpty();
    }

    @Test
    void onAStrictSiteOpensNothingInAnExistingSessionUntilTheClientHasLoggedOn() throws IOException {
        fixture.stopClock();
        admit(100, application("editor"));
        startSession();
        FakeHelper helper = connect(NOTHING);
        assertThat(helper.next()).contains(OPEN_EDITOR);

        admit(101, application("unwanted").toBuilder().setCheckOwner(true).build());
        fixture.passTo(Duration.ofSeconds(6));
        admit(102, application("ledger").toBuilder().setCheckOwner(true).build());
        HostConnection connection = new HostConnection(new InetSocketAddress(40_000), new InetSocketAddress(3390));
        fixture.relay(102, connection, () -> {});
        fixture.reachedDesktops.put(connection, Set.copyOf(fixture.displays.keySet()));

        assertThat(helper.next().orElseThrow()).contains("'resource':'ledger'");
    }

    @Test
    void opensWhatAnAbandonedClientAskedForWhenTheUserReturnsToThatResource() throws IOException {
        fixture.stopClock();
        admit(100, application("editor"));
        startSession();
        FakeHelper helper = connect(NOTHING);
        assertThat(helper.next()).contains(OPEN_EDITOR);

        admit(101, application("ledger").toBuilder().setCheckOwner(true).build());
        fixture.passTo(Duration.ofSeconds(6));
        RedeemResult raise = launch(Launch.Kind.KIND_RAISE, "ledger");
        admit(102, raise.toBuilder().setCheckOwner(true).build());
        HostConnection connection = new HostConnection(new InetSocketAddress(40_000), new InetSocketAddress(3390));
        fixture.relay(102, connection, () -> {});
        fixture.reachedDesktops.put(connection, Set.copyOf(fixture.displays.keySet()));

        assertThat(helper.next().orElseThrow()).contains("'type':'application'", "'resource':'ledger'");
    }

    private void install(String program) throws IOException {
        Files.createDirectories(directory.resolve(program).getParent());
        Files.createFile(
                directory.resolve(program),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private Path socket() {
        return directory.resolve("run/agent.socket");
    }

    private static RedeemResult application(String id) {
        RedeemResult.Builder result = launch(Launch.Kind.KIND_APPLICATION, id).toBuilder();
        result.getLaunchBuilder().setDisplayName(id.toUpperCase(Locale.ROOT)).setCommandLine("run " + id);
        return result.build();
    }

    private static RedeemResult launch(Launch.Kind kind, String id) {
        return FakeBroker.entryFor(USER).toBuilder()
                .setLaunch(Launch.newBuilder().setKind(kind).setResource("resources/" + id))
                .build();
    }

    private Entry.Granted admit(long fence, RedeemResult result) {
        fixture.answerRedemptions(result);
        return (Entry.Granted) fixture.admit(ticket(fence));
    }

    private void startSession() {
        startSession(fixture.now(), Optional.empty());
    }

    private String startSession(Duration started, Optional<String> alternateShell) {
        String key = fixture.sessions.arrive(new UserName(USER));
        fixture.displays.put(key, new XDisplay(10, started, alternateShell));
        return key;
    }

    private FakeHelper connect(String state) throws IOException {
        FakeHelper helper = new FakeHelper(socket());
        helpers.add(helper);
        helper.report(state);
        return helper;
    }

    /** Waits until the agent has handled an observation that began after this call. */
    private void awaitObservation() {
        int before = fixture.looks.get();
        await().until(() -> fixture.looks.get() > before + 1);
        assertThat(fixture.status().leaseHeld()).isTrue();
    }

    private void awaitEntry(Consumer<InventoryEntry> check) {
        await().untilAsserted(() -> assertThat(fixture.current().lastInventory().getEntriesList())
                .singleElement()
                .satisfies(check));
    }

    private void awaitProblem(String problem) {
        await().untilAsserted(() -> assertThat(fixture.current().heard(MessageCase.REGISTER))
                .last()
                .extracting(ConnectRequest::getRegister)
                .returns(false, ConnectRequest.Register::getSessionHelper)
                .returns(problem, ConnectRequest.Register::getSessionHelperProblem));
    }
}
