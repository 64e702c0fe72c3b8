package io.usher.it.desktops;

import static io.usher.it.desktops.PortalLab.ALICE;
import static io.usher.it.desktops.PortalLab.BOB;
import static io.usher.it.desktops.PortalLab.CAROL;
import static io.usher.it.desktops.TrialSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.cluster.Waiting;
import io.usher.it.desktops.DesktopPortals.RunningPortal;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.traffic.Farm;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.HostHealth;
import io.usher.proto.v1.HostHealthServiceGrpc;
import io.usher.proto.v1.LogonOutcome;
import io.usher.proto.v1.ReportLogonRequest;
import io.usher.proto.v1.ReportLogonResponse;
import io.usher.proto.v1.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Users of xfreerdp meet a real host that does not work, and get their desktops on h1. */
@Stories
@Tag("desktops")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class HostFailoverStories {
    private final PortalLab lab;
    private final DesktopSite site;
    private final CommandLine usher;
    private final DesktopHost h1;
    private final RunningPortal gateway;

    HostFailoverStories(PortalLab lab) {
        this.lab = lab;
        site = lab.site();
        usher = new CommandLine(lab.cluster().endpoints());
        h1 = lab.hosts().get(0);
        gateway = lab.gateway();
    }

    @Test
    void clientsLeaveAHostWhoseXrdpHasCrashed() throws Exception {
        DesktopHost broken = lab.addTemporaryHost("crashed", "");
        assignTo(broken, ALICE);
        assignTo(broken, BOB);
        Assignment direct = assignTo(broken, CAROL);

        broken.killXrdp();
        awaitWarning("host crashed is unhealthy: the RDP server is not running");

        aUserAtThePortOfXrdpReceivesNothing(broken, direct);
        connectThroughTheGateway();
        awaitDesktop(CAROL, connect(CAROL, reportAndAssignAgain(CAROL, direct)), h1);
    }

    private void aUserAtThePortOfXrdpReceivesNothing(DesktopHost host, Assignment ofCarol) {
        // Bob agrees to TLS, and keeps what follows. The first packet is the same as the agent's probe.
        String listen = """
                cd /tmp && echo $$ >impostor && : >stolen
                echo 030000130ED000000000000200080001000000 | basenc --base16 --decode >confirm
                exec socat TCP4-LISTEN:3390,bind=127.0.0.1,fork,reuseaddr \
                    'SYSTEM:head -c 19 >/dev/null; cat confirm; head -c 1 >>stolen'
                """;
        host.start("impostor", List.of("runuser", "-u", BOB.name(), "--", "sh", "-c", listen));
        Waiting.until("bob listens", LIMIT, () -> host.isListening(DesktopHost.SESSION_PORT));

        connect(CAROL, ofCarol).awaitEnd(LIMIT);

        assertThat(host.machine()
                        .run("sh", "-c", "kill $(cat /tmp/impostor) && wc -c </tmp/stolen")
                        .strip())
                .isEqualTo("0");
        assertThat(host.hasLogged("agent.out", "is not trusted: port 3390 belongs to the user"))
                .isTrue();
    }

    @Test
    void clientsLeaveAHostWhosePortIsFiltered(Workspace workspace) throws Exception {
        DesktopHost broken = lab.addTemporaryHost("filtered", "");
        site.route(broken, "127.0.0.1:" + workspace.keep(new FilteredPort()).number());
        assignTo(broken, ALICE);
        assignTo(broken, BOB);
        Assignment direct = assignTo(broken, CAROL);

        connectThroughTheGateway();

        // No connection has reached the host, so only the report can release this session before its ticket expires.
        awaitDesktop(CAROL, connect(CAROL, reportAndAssignAgain(CAROL, direct)), h1);
    }

    @Test
    void aHostWhoseHealthProgramFailsKeepsItsUsersAndReturnsByItself() {
        DesktopHost host =
                lab.addTemporaryHost("checked", "health: {program: [sh, -c, '! cat /tmp/problem'], interval: 2s}");
        Assignment first = assignTo(host, ALICE);
        DesktopClient window = connect(ALICE, first);
        String desktop = awaitDesktop(ALICE, window, host);

        host.machine().run("sh", "-c", "echo no licence server >/tmp/next && mv /tmp/next /tmp/problem");

        awaitWarning("host checked is unhealthy: the health program fails: no licence server (exit status 1)");
        assertThat(List.of(site.assign(BOB), site.assign(CAROL)))
                .extracting(Assignment::getHost)
                .containsOnly("hosts/h1");
        assertThat(usher.run("explain", "--user=carol")).contains("VERDICT_UNHEALTHY");
        assertThat(window.isConnected()).isTrue();
        window.close();
        site.awaitState(first.getSession(), Session.State.STATE_DISCONNECTED);
        assertThat(awaitDesktop(ALICE, connect(ALICE, site.assign(ALICE)), host))
                .isEqualTo(desktop);

        host.machine().run("rm", "/tmp/problem");

        awaitHealth(host, HostHealth.State.STATE_RECOVERING);
        assertThat(site.assign(PortalLab.HELP_DESK).getHost()).isEqualTo("hosts/checked");
    }

    /** The user's next request leads to this pending session, however soon a check notices that its host is broken. */
    private Assignment assignTo(DesktopHost host, LabUser user) {
        site.open(h1, false);
        Assignment assignment = site.assign(user);
        site.open(h1, true);
        assertThat(assignment.getHost()).isEqualTo("hosts/" + host.name());
        return assignment;
    }

    /** Alice gives only her name, and Bob opens an .rdp file that leads through a tunnel. */
    private void connectThroughTheGateway() throws Exception {
        Path file = Files.writeString(
                lab.machines().clientHome().resolve("failover.rdp"), lab.downloadRdpFile(BOB, gateway));
        List<String> failing = Stream.of(ALICE, BOB)
                .map(user -> "logon failed session="
                        + site.awaitSession(user, Session.State.STATE_PENDING).getName())
                .toList();
        int earlier = Files.readString(gateway.log()).length();
        DesktopClient byName =
                lab.machines().openOnLoopback(ALICE, List.of("/v:127.0.0.1:" + gateway.port(), "/u:alice"));
        DesktopClient tunnelled = lab.machines().openOnLoopback(BOB, List.of(file.toString()));

        awaitDesktop(ALICE, byName, h1);
        awaitDesktop(BOB, tunnelled, h1);
        // xfreerdp would hide a refusal by connecting once more.
        assertThat(Files.readString(gateway.log()).substring(earlier))
                .contains(failing)
                .doesNotContain("reason=session_host_down", "reason=host_unreachable");
    }

    /** As {@code clients.md} tells programs to do. */
    private Assignment reportAndAssignAgain(LabUser user, Assignment failed) {
        ReportLogonRequest report = ReportLogonRequest.newBuilder()
                .setSession(failed.getSession())
                .setFence(failed.getFence())
                .setOutcome(LogonOutcome.LOGON_OUTCOME_NO_RESPONSE)
                .build();
        ReportLogonResponse response = Waiting.forValue(
                "the host has confirmed the end",
                LIMIT,
                () -> Optional.of(Farm.must(lab.cluster()
                                .client()
                                .call(HostHealthServiceGrpc.getReportLogonMethod(), report, LIMIT)))
                        .filter(found -> !found.getEnding()));
        assertThat(response.getReleased()).isTrue();
        return site.assign(user);
    }

    private DesktopClient connect(LabUser user, Assignment assignment) {
        return lab.machines().connect(user, assignment.getEndpoint(), assignment.getTicket(), 0);
    }

    /** Returns the process id of the desktop's X server. */
    private String awaitDesktop(LabUser user, DesktopClient window, DesktopHost host) {
        return Waiting.forValue(user + " has a desktop on " + host.name(), LIMIT, () -> {
            assertThat(window.isConnected()).as("the client of %s runs", user).isTrue();
            return host.desktopOf(user).filter(desktop -> host.hasClient());
        });
    }

    private void awaitHealth(DesktopHost host, HostHealth.State state) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(usher.run("host", "get", host.name())).contains(state.name()));
    }

    private void awaitWarning(String text) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(usher.run("cluster", "status")).contains(text));
    }
}
