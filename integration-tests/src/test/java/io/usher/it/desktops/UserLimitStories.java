package io.usher.it.desktops;

import static io.usher.it.cluster.Waiting.until;
import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.fixture.Stories;
import io.usher.proto.v1.Assignment;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One user cannot spoil a host for the others. A lab machine may lack the controllers for memory, CPU and tasks, so the
 * limits are only checked as systemd has them.
 */
@Stories
@Tag("desktops")
class UserLimitStories {

    /** The numbers tell the jobs apart. The third is how VTE's terminals and tmux run their shells. */
    private static final String JOBS = """
            nohup sleep 1001 &
            setsid sleep 1002 &
            systemd-run --user --scope --unit=vte-spawn-1 nohup sleep 1003 &
            systemd-run --user sleep 1004
            sleep 1000
            """;

    /** Keeps changing its process id, but never has more than a few processes. */
    private static final String FORK_LOOP = "sleep 0.1; setsid sh loop &\n";

    private final InstalledSite site;

    UserLimitStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void aLogOutLeavesNothingOfTheDesktop() throws IOException {
        LabUser user = site.newUser();
        openDesktop(user);

        onDesktop(user, "xfce4-session-logout --logout &");

        until("the user has no process", LIMIT, () -> commands(user).isEmpty());
    }

    @Test
    void detachedJobsSurviveALogOffUntilTheHelpDeskEndsThem() throws IOException {
        LabUser user = site.newUser();
        String session = openDesktop(user);
        startJobs(user, JOBS);
        assertThat(site.usher("host top h1"))
                .containsPattern(user.name() + " +" + session + " +[\\d.]+% +[\\d.]+ MiB +\\d\\d ");
        assertThat(site.attempt("host end-jobs h1 --yes --user " + user.name()).output())
                .contains("has no detached jobs");

        order("log-off", session);

        assertThat(commands(user))
                .filteredOn(command -> !command.contains("systemd --user") && !command.equals("(sd-pam)"))
                .map(command -> command.replace("/usr/bin/", ""))
                .containsExactlyInAnyOrder("sleep 1001", "sleep 1002", "sleep 1003", "sleep 1004");
        assertThat(site.usher("host top h1")).containsPattern(user.name() + " +detached jobs .* 4 +sleep");
        // Without lingering, the other two would end soon after those in the session's scope.
        assertThat(lingering()).contains(user.name());

        site.usher("host end-jobs h1 --yes --user " + user.name());

        assertThat(commands(user)).noneMatch(command -> command.contains("sleep"));
        assertThat(site.usher("audit list")).containsPattern("EndJobs .*hosts/h1");
        until("the user no longer lingers", LIMIT, () -> !lingering().contains(user.name()));
    }

    @Test
    void theHelpDeskEndsAJobOnTheHostsPage() throws IOException {
        OpenSession open = OpenSession.start(site);
        LabUser user = open.user();
        openLogin(user, "setsid --fork sleep 1001");

        site.runInBrowser("host-administration.mjs", "endJobs", site.portal(0), user.name());

        assertThat(commands(user)).doesNotContain("sleep 1001");
        open.assertRunning();
    }

    @Test
    void aResetEndsEverythingOfTheSession() throws IOException {
        LabUser user = site.newUser();
        String session = openDesktop(user);
        startJobs(user, "nohup sh loop &\nsystemd-run --user -p Restart=always sh -c 'sh loop; sleep 99'\n" + JOBS);

        order("reset", session);

        assertThat(commands(user)).allMatch(command -> command.contains("systemd") || command.equals("(sd-pam)"));
        until("the user has no process", LIMIT, () -> commands(user).isEmpty());
    }

    @Test
    void aResetSparesAnotherLoginOfTheUser() throws IOException {
        LabUser user = site.newUser();
        String session = openDesktop(user);
        startJobs(user, "nohup sh loop &\n" + JOBS);
        openLogin(user, "sleep 2000");
        until("the other login is open", LIMIT, () -> site.usher("host top h1").contains("other logins"));

        order("reset", session);

        assertThat(commands(user))
                .anyMatch(command -> command.endsWith("sleep 2000"))
                .noneMatch(command -> command.matches(".*(sleep 100\\d|loop|pw-cli).*"));
    }

    @Test
    void theLimitsOfThePoolReachRunningSessionsAndOutlastTheAgent() throws IOException {
        OpenSession open = OpenSession.start(site);
        String slice = "user-$(id -u " + open.user().name() + ").slice";
        long memory = Long.parseLong(property(slice, "MemoryMax"));
        assertThat(property(slice, "TasksMax")).isEqualTo("8192");
        assertThat(property(slice, "CPUWeight")).isEqualTo("100");
        assertThat(property("user-0.slice", "MemoryMax")).isEqualTo("infinity");
        assertThat(property("user-$(id -u usher).slice", "MemoryMax")).isEqualTo("infinity");
        for (String unit : List.of("usher-agent", "xrdp", "xrdp-sesman")) {
            assertThat(property(unit, "OOMPolicy")).isEqualTo("continue");
        }
        assertThat(site.inSession(open.user(), "systemctl --user show -P OOMPolicy dbus.service"))
                .contains("continue");

        site.afterStory(() ->
                site.usher("pool update office --user-memory-percent 0 --user-cpu-percent 0 --user-task-limit 8192"));
        site.usher("pool update office --user-memory-percent 25 --user-cpu-percent 50 --user-task-limit 900");

        until(
                "the limits have changed",
                LIMIT,
                () -> property(slice, "TasksMax").equals("900"));
        site.host().type("systemctl restart usher-agent");
        assertThat(property(slice, "MemoryMax")).isEqualTo(Long.toString(memory / 3));
        assertThat(property(slice, "CPUQuotaPerSecUSec")).isNotEqualTo("infinity");
        open.assertRunning();
    }

    /** Returns the id of the session. */
    private String openDesktop(LabUser user) throws IOException {
        Assignment assignment = OpenSession.assign(site, user, "desktop");
        DesktopClient client = site.lab().connect(user, assignment.getEndpoint(), assignment.getTicket(), 0);
        site.awaitProgram(user, "xfdesktop");
        if (!InstalledMachines.DEBIAN.equals("bookworm")) {
            site.awaitProgram(user, "pw-cli");
        }
        client.close();
        return assignment.getSession().replace("sessions/", "");
    }

    /** Runs a command in a session of logind, as SSH would. */
    private void openLogin(LabUser user, String command) {
        site.host().type("systemd-run --collect -p PAMName=login -p User=" + user.name() + " " + command);
    }

    private void startJobs(LabUser user, String script) throws IOException {
        Files.writeString(site.host().file("/home/" + user.name() + "/loop"), FORK_LOOP);
        Files.writeString(site.host().file("/home/" + user.name() + "/jobs"), script);
        onDesktop(user, "xterm -e sh jobs &");
        until(
                "the jobs run",
                LIMIT,
                () -> commands(user).stream()
                                .filter(command -> command.matches("(/usr/bin/)?sleep 100\\d"))
                                .count()
                        == 5);
    }

    /** Unlike {@link InstalledSite#inSession}, in the control group of the session. */
    private void onDesktop(LabUser user, String line) {
        String script = """
                echo $$ >"/sys/fs/cgroup$(sed -n 's/^0:://p' "/proc/$(pgrep -u "$1" -x Xorg)/cgroup")/cgroup.procs"
                exec bash -e /root/in-session "$1" "$2" </dev/null &>/dev/null
                """;
        site.host().machine().run("bash", "-ec", script, "-", user.name(), line);
    }

    private void order(String verb, String session) {
        site.usher("session " + verb + " " + session + " --yes");
        until(
                "the " + verb + " is done",
                LIMIT,
                () -> site.usher("action list --session " + session).contains("DONE"));
    }

    private List<String> commands(LabUser user) {
        return site.host()
                .type("ps -o args= -u " + user.name() + " || test $? = 1")
                .lines()
                .filter(command -> !command.endsWith("<defunct>"))
                .toList();
    }

    private List<String> lingering() {
        return site.host().type("ls /var/lib/systemd/linger").lines().toList();
    }

    private String property(String unit, String name) {
        return site.host().type("systemctl show -P " + name + " " + unit).strip();
    }
}
