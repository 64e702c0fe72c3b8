package io.usher.it.desktops;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.browser.BrowserScript;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the commands of {@code quick-start.md} and {@code first-steps.md}, read from those pages, on machines with
 * nothing but Debian and systemd, and then changes those machines. Keeps the commands of the manual and their output in
 * {@code target/first-desktop.txt}.
 */
@Tag("desktops")
class FirstDesktopIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String PORTAL = "https://[\\d.]+/";
    /** The settings of xrdp's session manager, and the helper's file if there is one. */
    private static final String SESMAN = "cat /etc/xrdp/sesman.ini && find /etc/xrdp -name 'usher-session*'";

    private static final String APT = "^apt install \\./usher\\.deb[^&]* && ";
    /** Once Xfce is up, replaces the maximized terminal by three windows side by side. */
    private static final String ARRANGE = """
            cd
            timeout 20 sh -c "until wmctrl -m | grep -q Xfwm4 && wmctrl -l | grep -q xfce4-panel; do sleep 1; done"
            place() { timeout 20 sh -c "until wmctrl -x -r $1 -e 0,$2; do sleep 1; done"; }
            wmctrl -x -r xterm -b remove,maximized_vert,maximized_horz
            place xterm 170,450,410,190
            printf "%s\\n" "Monday" "" "- Send the offer to the harbour office" "- Check the March invoices" >notes.txt
            mousepad notes.txt &
            galculator &
            place mousepad 170,70,410,320
            place galculator 860,70,-1,-1
            """;

    private static final LabUser ALICE = LabUser.of("alice", 1);
    private static final String INITIAL_PASSWORD = "Welcome-2-Bremen";
    private static final String BOBS_PASSWORD = "Bob-s3cret";

    private final Path record = Path.of("target", "first-desktop.txt").toAbsolutePath();
    private final Map<String, LabServer> servers = new HashMap<>();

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
            servers.putAll(Map.of("m1", m1, "m2", m2, "m3", m3, "h1", h1));

            List<String> output = quickStart(lab, install);
            String created = output.get(0);
            String joined = output.get(1);
            assertThat(m1.type("curl --fail --silent --show-error --location --noproxy '*'"
                            + " --cacert /var/lib/usher-gateway/portal-ca.crt " + line(created, PORTAL)))
                    .containsIgnoringCase("<!doctype html>");
            keepsTheGatewayFromTheBroker(m1);
            keepsTheGatewayFromTheBroker(m2);
            firstSteps(lab, created);

            lab.typeOnClient(usher() + " resource create terminal --command-line xterm --pool office --timeout 60s");
            openApplication(lab, line(created, PORTAL), h1);
            MachineChanges changes = new MachineChanges(lab, h1, ALICE);
            String desktop = changes.xServer();
            checkDefenses(lab, line(created, PORTAL), line(joined, PORTAL));

            changes.aPrimaryBehindAFirewallHandsOver(List.of(m1, m2, m3));
            changes.theHostGetsANewAddress("10.99.0.70");
            changes.theHostComesBackAfterItsCertificateHasExpired(m2);
            LabServer spare = lab.addServer("spare");
            spare.type(install + "true");
            changes.aCloneOfTheHostIsKeptOut(spare);
            changes.backUp(m1, spare);
            new PowerStory(lab, List.of(m1, m2, m3), h1, new Hypervisor(spare)).tell(line(created, PORTAL));

            outlivesTheFirstMachine(lab, line(created, PORTAL), line(joined, PORTAL));
            changes.reconnect();
            m2.close();
            m3.close();
            changes.theSiteComesBackFromItsBackup(spare, m1.address());

            servesPortalsUntilThePackageIsRemoved(h1, sesman);
            getsTheHelperBackAndLeaves(h1, install, sesman);
            assertThat(changes.xServer()).isEqualTo(desktop);
        }
    }

    private void outlivesTheFirstMachine(DesktopLab lab, String portal, String other) throws Exception {
        OsProcess browser = openInBrowser(lab, portal, other);
        awaitProgram(server("h1"), "xfce4-session");
        server("m1").close();
        arrangeWindows(server("h1"));
        assertThat(browser.awaitEnd(LIMIT))
                .as("the portal of m2 shows a desktop")
                .isZero();
    }

    private LabServer server(String name) {
        return requireNonNull(servers.get(name));
    }

    /** Returns the output of each line. The lab has no mirror, so it installs only Usher and has the rest already. */
    private List<String> quickStart(DesktopLab lab, String install) throws Exception {
        List<String> output = new ArrayList<>();
        for (ManualCommand command : ManualCommand.onPage("quick-start.md")) {
            String line = command.withTokensFrom(output.isEmpty() ? "" : output.get(0));
            if (command.machine().equals("h1")) {
                assertThat(output.get(0)).contains(line(line, APT).replace(" && ", "\n"));
            }
            output.add(type(lab, command.machine(), line.replaceFirst(APT, Matcher.quoteReplacement(install))));
        }
        return output;
    }

    private void firstSteps(DesktopLab lab, String created) throws Exception {
        for (ManualCommand command : ManualCommand.onPage("first-steps.md")) {
            String line =
                    command.withTokensFrom(created).replaceFirst("^passwd ", "yes " + BOBS_PASSWORD + " | passwd ");
            // Seven JVMs that have just started share the cores.
            type(lab, command.machine(), "export USHER_TIMEOUT=60s && " + line);
        }
        for (String machine : List.of("m1", "m2")) {
            type(
                    lab,
                    machine,
                    "curl --fail --silent --show-error --retry 6 --retry-all-errors --noproxy '*'"
                            + " --cacert /var/lib/usher-gateway/portal-ca.crt"
                            + " --resolve desktops.example.net:443:127.0.0.1 https://desktops.example.net/healthz");
        }
    }

    private static void keepsTheGatewayFromTheBroker(LabServer machine) {
        String gateway = "$(systemctl show --value -p MainPID usher-gateway)";
        assertThat(machine.type("stat -c %U /proc/" + gateway + "/ /var/lib/usher-gateway/client.key")
                        .lines())
                .containsExactly("usher-gateway", "usher-gateway");
        String brokerFiles = " /var/lib/usher-tls/ca.key /var/lib/usher/identity /run/usher/broker.sock";
        machine.type("ls" + brokerFiles);
        assertThat(machine.type("for file in" + brokerFiles + "; do"
                        + " if runuser -u usher-gateway -- test -r $file -o -w $file; then echo permitted $file; fi;"
                        + " if test -e /proc/" + gateway + "/root$file; then echo visible $file; fi; done"))
                .isBlank();
        assertThat(machine.type("cat /etc/usher/gateway.yaml")).doesNotContain("resource:", "ports:");
        String ofEarlierRelease = " /var/lib/usher-gateway/earlier.key";
        assertThat(machine.type("install -o usher -m 600 /dev/null" + ofEarlierRelease
                        + " && /usr/lib/usher/lib/gateway-user-hook && stat -c %U" + ofEarlierRelease))
                .isEqualTo("usher-gateway\n");
    }

    /** Only for the screenshot that ends the browser's story, so it cannot fail the test. */
    private static void arrangeWindows(LabServer host) {
        String session = "$(grep -zE '^(DISPLAY|XAUTHORITY|DBUS_SESSION_BUS_ADDRESS)='"
                + " /proc/$(pgrep -o -u alice -x xfce4-session)/environ | tr '\\0' ' ')";
        host.type("setsid -f runuser -u alice -- env " + session + " sh -c '" + ARRANGE + "' >/dev/null 2>&1 || true");
    }

    private static void openApplication(DesktopLab lab, String portal, LabServer host) throws Exception {
        runInBrowser(lab, "first-application.mjs", portal, INITIAL_PASSWORD, ALICE.password());
        awaitProgram(host, "xterm");
        awaitProgram(host, "tint2");
    }

    private static void checkDefenses(DesktopLab lab, String portal, String other) throws Exception {
        runInBrowser(lab, "first-security.mjs", usher(), portal, other, ALICE.password(), BOBS_PASSWORD);
        assertThat(lab.typeOnClient(usher() + " report failures --timeout 60s"))
                .containsPattern("sign-in-failed +bob +10\\.99\\.0\\.1 .*wrong-password")
                .containsPattern("sign-in-failed +alice .*password-expired");
    }

    /** Runs a script on the workstation, with the administrator's login. */
    private static void runInBrowser(DesktopLab lab, String script, String... arguments) throws Exception {
        BrowserScript.installPackages(Path.of("target"));
        Path log = Path.of("target", script.replace(".mjs", "-browser.log"));
        Files.deleteIfExists(log);
        List<String> prefix = new ArrayList<>(lab.intoClientNetwork());
        prefix.addAll(List.of("env", "HOME=" + lab.clientHome()));
        OsProcess browser = OsProcess.start("browser", BrowserScript.command(prefix, script, arguments), log);
        int status = browser.awaitEnd(LIMIT.multipliedBy(3));
        assertThat(status).as(Files.readString(log)).isZero();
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
                .contains("/usr/lib/usher/lib/native/com/sun/jna/")
                .as("PAM modules run in a helper process")
                .doesNotContain("/security/pam_");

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

    /** As 'apt install xrdp' leaves a machine on which alice has a new account. */
    private static LabServer hostWithAlice(DesktopLab lab) {
        LabServer host = lab.addServer("h1");
        host.type("useradd --create-home --shell /bin/bash alice && echo 'alice:" + INITIAL_PASSWORD + "' | chpasswd");
        host.type("chage --lastday 0 alice");
        host.type("systemctl enable --now xrdp");
        return host;
    }

    private static String line(String printed, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(printed);
        assertThat(found.find()).as(pattern + " in " + printed).isTrue();
        return found.group();
    }

    private String type(DesktopLab lab, String machine, String line) throws Exception {
        if (machine.equals(ManualCommand.WORKSTATION)) {
            Path bin = Installation.ofThisBuild().home().resolve("bin");
            return record("me$", line, lab.typeOnClient("cd && export PATH=" + bin + ":$PATH && " + line));
        }
        return record(machine + "#", line, server(machine).type(line));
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
        return answer;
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
