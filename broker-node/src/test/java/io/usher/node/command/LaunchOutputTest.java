package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AssignSession;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.ReportInventory;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostCapabilities;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.FailedLaunch;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.OpenResources;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.node.api.mapping.SessionMapping;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.watch.WatchedSessions;
import io.usher.proto.v1.SessionEvent;
import io.usher.proto.v1.WatchSessionsResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help;

/** What the command line shows of a host with the session helper, and of a launch that failed there. */
class LaunchOutputTest {

    private static final HostId HOST = new HostId("x1");
    private static final PoolId POOL = new PoolId("apps");
    private static final ResourceId LEDGER = new ResourceId("ledger");
    private static final UserName USER = new UserName("vera");
    private static final String FAILURE =
            "ledger could not be started at \\S+( \\S+)?, exit code 127: ledgr: not found";

    private final SampleBroker broker;
    private long epoch;

    LaunchOutputTest() throws IOException {
        broker = new SampleBroker();
    }

    @BeforeEach
    void publish() {
        run("pool create apps --one-session-per-user false");
        run("resource create ledger --kind application --command-line ledgr --pool apps");
        register(new HostCapabilities(true, true, Optional.empty()));
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void showsTheHelperOrItsProblem() {
        assertThat(run("host get x1")).containsPattern("SESSION-HELPER +yes").doesNotContain("No session helper");

        register(new HostCapabilities(true, false, Optional.of("install wmctrl")));

        assertThat(run("host describe x1"))
                .containsPattern("SESSION-HELPER +no")
                .contains("No session helper: install wmctrl");
    }

    @Test
    void explainsAFailedLaunchAfterItsSessionHasEnded() {
        SessionId session = failToStart();
        report(List.of());

        assertThat(run("explain --user vera"))
                .containsPattern("FAILED-LAUNCH +" + FAILURE)
                .contains("What to do");
        assertThat(run("session get " + session)).contains("ENDED").containsPattern("FAILED-LAUNCH +" + FAILURE);
    }

    @Test
    void explainsAFailedLaunchAfterAReconnect() {
        SessionId session = failToStart();

        assertThat(run("assign --user vera ledger --reconnect --session " + session))
                .contains("OPENED-BY");

        assertThat(run("explain --user vera")).containsPattern("Earlier, on x1: " + FAILURE);
    }

    @Test
    void explainsAHostThatHasTheUsersSession() {
        register(new HostCapabilities(true, false, Optional.empty()));
        run("resource create desk2 --pool apps");
        run("assign --user vera desk2");
        broker.commit(new AssignSession(USER, LEDGER, ClientInfo.UNKNOWN));

        assertThat(run("explain --user vera")).contains("runs one session per user, and the user has one there");
        assertThat(run("what-if --user vera --resource ledger")).contains("has-session");
    }

    @Test
    void showsAFailureOnceInAWatch() {
        SessionId id = failToStart();
        SessionEvent event = SessionMapping.present(broker.view().session(id).orElseThrow());
        StringWriter out = new StringWriter();

        new WatchedSessions(new Printer(
                        new PrintWriter(out),
                        OutputFormat.TABLE,
                        false,
                        Help.defaultColorScheme(Help.Ansi.OFF),
                        Printer.Summary.NONE))
                .show(WatchSessionsResponse.newBuilder()
                        .addEvents(event)
                        .addEvents(event)
                        .build());

        assertThat(out.toString()).containsPattern(FAILURE).containsOnlyOnce("could not be started");
    }

    private SessionId failToStart() {
        run("assign --user vera ledger");
        Session session = broker.view().sessionsOf(USER).get(0);
        Fence fence = session.grant().fence();
        epoch++;
        broker.commit(new RedeemTicket(HOST, session.grant().incarnation(), epoch, session.id(), fence, false));
        FailedLaunch failed = new FailedLaunch(fence, LEDGER, OptionalInt.of(127), "ledgr: not found");
        report(List.of(new InventoryEntry("10", Optional.of(session.id()), USER, ObservedState.ACTIVE)
                .with(Optional.of(OpenResources.NONE), Optional.of(failed))));
        return session.id();
    }

    private void report(List<InventoryEntry> entries) {
        epoch++;
        broker.commit(new ReportInventory(
                HOST, broker.view().host(HOST).orElseThrow().incarnation(), epoch, LogPosition.NONE, entries));
    }

    private void register(HostCapabilities capabilities) {
        broker.commit(new RegisterHost(HOST, POOL, "agent", "x1:3389", HostSettings.DEFAULTS, 0, capabilities));
    }

    private String run(String line) {
        Run run = Run.in(Map.of("USHER_SERVER", broker.address()), line.split(" "));
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        return run.out();
    }
}
