package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.JsonFormat;
import io.usher.it.browser.BrowserScript;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.Waiting;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The first day of a site, typed as the installation page has it, on machines with nothing but Debian and systemd.
 * Keeps what was typed and answered in {@code target/first-desktop.txt}.
 */
@Tag("desktops")
class FirstDesktopIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String PORTAL = "https://[\\d.]+/";
    /** The settings of xrdp's session manager, and the helper's file if there is one. */
    private static final String SESMAN = "cat /etc/xrdp/sesman.ini && find /etc/xrdp -name 'usher-session*'";

    private static final LabUser ALICE = LabUser.of("alice", 1);

    private final Path record = Path.of("target", "first-desktop.txt").toAbsolutePath();
    private final List<String> commands = new ArrayList<>();

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void tenCommandsLeadFromBareMachinesToADesktopThatOutlivesTheFirstOfThem() throws Exception {
        Path sourceTree = Path.of("..").toAbsolutePath().normalize();
        Files.deleteIfExists(record);
        // What is typed is './usher.deb', where the package was copied to.
        String install = "apt-get install --yes --no-install-recommends " + makePackage(sourceTree) + " && ";
        try (DesktopLab lab = DesktopLab.start(sourceTree, List.of(ALICE))) {
            LabServer m1 = lab.addServer("m1");
            LabServer m2 = lab.addServer("m2");
            LabServer m3 = lab.addServer("m3");
            LabServer h1 = hostWithAlice(lab);
            String sesman = h1.type(SESMAN);

            String created = type(m1, install + "usher site create bremen");
            String joined = type(m2, install + line(created, "usher broker join \\S+"));
            type(m3, install + line(created, "usher broker join \\S+"));
            type(h1, install + line(created, "usher host join \\S+ --pool \\S+"));
            String login = line(created, "usher login \\S+");
            typeAtHome(lab, login + " && usher resource create desktop --pool office");
            assertThat(commands).hasSize(10);
            assertThat(m1.type("curl --fail --silent --show-error --location --noproxy '*'"
                            + " --cacert /var/lib/usher-gateway/portal-ca.crt " + line(created, PORTAL)))
                    .containsIgnoringCase("<!doctype html>");

            lab.typeOnClient(usher() + " resource create terminal --command-line xterm --pool office --timeout 60s");
            openApplication(lab, line(created, PORTAL), h1);
            String desktop = desktopOn(h1);

            OsProcess browser = openInBrowser(lab, line(created, PORTAL), line(joined, PORTAL));
            awaitProgram(h1, "xfce4-session");
            m1.close();
            assertThat(browser.awaitEnd(LIMIT))
                    .as("the portal of m2 shows a desktop")
                    .isZero();
            assertThat(desktopOn(h1)).isEqualTo(desktop);
            Assignment again = assign(lab);
            assertThat(again.getRule()).isIn(Assignment.Rule.RULE_RECONNECTED, Assignment.Rule.RULE_EXISTING_SESSION);
            lab.connect(ALICE, again.getEndpoint(), again.getTicket(), 0);
            Waiting.until(
                    "alice is connected again",
                    LIMIT,
                    () -> h1.type("ss -H -x state established").contains("/xrdp_display_"));
            assertThat(desktopOn(h1)).isEqualTo(desktop);
            servesPortalsUntilThePackageIsRemoved(h1, sesman);
            getsTheHelperBackAndLeaves(h1, install, sesman);
            assertThat(desktopOn(h1)).isEqualTo(desktop);
        }
    }

    private static void openApplication(DesktopLab lab, String portal, LabServer host) throws Exception {
        BrowserScript.installPackages(Path.of("target"));
        Path log = Path.of("target", "first-application-browser.log");
        Files.deleteIfExists(log);
        OsProcess browser = OsProcess.start(
                "browser",
                BrowserScript.command(lab.intoClientNetwork(), "first-application.mjs", portal, ALICE.password()),
                log);
        assertThat(browser.awaitEnd(LIMIT.multipliedBy(2))).as("see " + log).isZero();
        awaitProgram(host, "xterm");
        awaitProgram(host, "tint2");
    }

    private static void awaitProgram(LabServer host, String program) {
        Waiting.until(
                "alice runs " + program,
                LIMIT,
                () -> !host.type("pgrep -u alice -x " + program + " || true").isBlank());
    }

    /** Returns once the tab shows the desktop, which is later than the start of its X server. */
    private static OsProcess openInBrowser(DesktopLab lab, String portal, String other) throws Exception {
        Path log = Path.of("target", "first-desktop-browser.log");
        Files.deleteIfExists(log);
        OsProcess browser = OsProcess.start(
                "browser",
                BrowserScript.command(lab.intoClientNetwork(), "first-desktop.mjs", portal, other, ALICE.password()),
                log);
        await("the desktop in the tab")
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(log).content().contains("the desktop is shown"));
        return browser;
    }

    private static void servesPortalsUntilThePackageIsRemoved(LabServer host, String sesman) {
        String program = "/usr/lib/usher/lib/check-one-time-password";
        assertThat(host.type("test -x " + program + " && cat /etc/pam.d/xrdp-sesman"))
                .contains(program);
        assertThat(host.type("cat /proc/$(systemctl show --value -p MainPID usher-agent)/maps"))
                .contains("/usr/lib/usher/lib/native/com/sun/jna/", "/libpam.so");

        assertThat(host.type("dpkg --remove usher && cat /etc/pam.d/xrdp-sesman"))
                .contains("@include common-auth")
                .doesNotContain(program);
        assertThat(host.type(SESMAN)).isEqualTo(sesman);
    }

    /** After a new installation the host is like one that joined before there was a helper. */
    private static void getsTheHelperBackAndLeaves(LabServer host, String install, String sesman) {
        String process = "systemctl show --value -p MainPID xrdp-sesman";
        String before = host.type(process);
        assertThat(host.type(install + "true")).contains("run 'usher host setup'");
        assertThat(host.type(SESMAN)).isEqualTo(sesman);

        assertThat(host.type("usher host setup && " + SESMAN))
                .contains("\nDefaultWindowManager=/usr/lib/usher/lib/session/usher-session\n");
        assertThat(host.type(process)).as("a restart would lose the sessions").isEqualTo(before);
        Waiting.until(
                "sesman has reloaded for the join, the removal and the setup",
                LIMIT,
                () -> host.type("grep -c 'configuration reloaded' /var/log/xrdp-sesman.log")
                        .equals("3\n"));

        host.type("usher host leave --yes");
        assertThat(host.type(SESMAN)).isEqualTo(sesman);
    }

    /** As 'apt install xrdp' leaves a machine on which alice has an account. */
    private static LabServer hostWithAlice(DesktopLab lab) {
        LabServer host = lab.addServer("h1");
        host.type("useradd --create-home --shell /bin/bash alice && echo 'alice:" + ALICE.password() + "' | chpasswd");
        host.type("systemctl enable --now xrdp");
        return host;
    }

    private static String line(String printed, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(printed);
        assertThat(found.find()).as(pattern + " in " + printed).isTrue();
        return found.group();
    }

    private String type(LabServer server, String line) throws Exception {
        return record(server.name() + "#", line, server.type(line));
    }

    private String typeAtHome(DesktopLab lab, String line) throws Exception {
        return record("me$", line, lab.typeOnClient(line.replace("usher ", usher() + " ")));
    }

    private static String usher() {
        return Installation.ofThisBuild().home().resolve("bin/usher").toString();
    }

    private String record(String prompt, String line, String answer) throws Exception {
        Files.writeString(
                record,
                prompt + " " + line + "\n" + answer + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        commands.addAll(List.of(line.split(" && ")));
        return answer;
    }

    private Assignment assign(DesktopLab lab) throws Exception {
        AssignSessionResponse.Builder response = AssignSessionResponse.newBuilder();
        JsonFormat.parser()
                .merge(lab.typeOnClient(usher() + " assign --user alice desktop --timeout 60s -o json"), response);
        return response.getAssignment();
    }

    /** Process id of the X server: the same number is the same desktop. */
    private static String desktopOn(LabServer host) {
        return Waiting.forValue(
                "alice has a desktop",
                LIMIT,
                () -> Stream.of(host.type("pgrep -u alice Xorg || true").strip())
                        .filter(id -> !id.isEmpty())
                        .findFirst());
    }

    private static Path makePackage(Path sourceTree) throws Exception {
        Path folder = Files.createDirectories(Path.of("target", "packages").toAbsolutePath());
        LabCommand.run(List.of(
                sourceTree.resolve("scripts/package").toString(),
                "--installation",
                Installation.ofThisBuild().home().toString(),
                "--out",
                folder.toString()));
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".deb"))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
