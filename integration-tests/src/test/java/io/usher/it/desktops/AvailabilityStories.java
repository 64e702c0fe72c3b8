package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static io.usher.it.desktops.InstalledSite.SHARED_PORTAL;
import static io.usher.it.desktops.InstalledSite.VIRTUAL_IP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users go on typing while broker machines fail. */
@Stories
@Tag("desktops")
class AvailabilityStories {
    private static final String GATEWAY_FILE = "/etc/usher/gateway.yaml";

    private final InstalledSite site;
    private final FailoverMachines machines;
    private final List<Path> documents = new ArrayList<>();
    private final StringBuilder typed = new StringBuilder();

    AvailabilityStories(InstalledSite site) {
        this.site = site;
        this.machines = new FailoverMachines(site);
    }

    @Test
    void aUserKeepsTypingWhileTwoHoldersAreUnpluggedInTurn() throws IOException {
        TrustingBrowser browser = new TrustingBrowser(site, VIRTUAL_IP);
        openEditor(browser, SHARED_PORTAL);
        typeAndSave(browser, "monday");

        for (String word : List.of("tuesday", "wednesday")) {
            LabServer holder = machines.promoteHolder();
            browser.run("holdShift");
            machines.unplug(holder);
            browser.run("awaitReconnect");
            typeAndSave(browser, word);

            LabServer next = machines.holder();
            machines.plugIn(holder);
            machines.awaitHealthy();
            machines.awaitStatus(status -> status.contains("held by gateway-" + next.name() + ";"));
            browser.run("assertSameConnection");
        }
        browser.run(
                "findInConsole",
                SHARED_PORTAL,
                "held by gateway-" + machines.holder().name());
    }

    @Test
    void anRdpClientASignInAndAPlaceInTheQueueOutliveAnUnpluggedHolder() throws IOException {
        TrustingBrowser browser = new TrustingBrowser(site, VIRTUAL_IP);
        LabUser working = site.newUser();
        Path file = site.host().file("/root/terminal.rdp");
        browser.run("downloadFile", SHARED_PORTAL, working.name(), working.password(), file.toString());
        site.afterStory(
                site.lab().openWithClientOf(site.host(), working, List.of("/root/terminal.rdp", "+auto-reconnect")));
        // The terminal may get only the end of a line, so the file's name has to prove that the variable is set.
        typeInRdpClient(working, "kept=same; touch $kept.before", "same.before");
        site.usher("host update h1 --max-sessions 1");
        LabUser queued = site.newUser();
        browser.run("joinQueue", SHARED_PORTAL, queued.name(), queued.password());
        LabServer holder = machines.promoteHolder();
        LabUser arriving = site.newUser();
        Path held = holdPasswordChecks(arriving);
        browser.run("startSignIn", SHARED_PORTAL, arriving.name(), arriving.password());
        await("the host checks the password").atMost(LIMIT).until(() -> Files.size(held) > 0);

        machines.unplug(holder);
        Files.delete(held);

        browser.run("awaitSignIn");
        typeInRdpClient(working, "touch $kept.after", "same.after");
        machines.except(holder).get(0).type("usher host update h1 --max-sessions inherit --timeout 60s");
        machines.plugIn(holder);
        browser.run("awaitSeat");
        machines.awaitHealthy();
    }

    /** Repeats a command until it has created a file, because keys are lost while the client has no connection. */
    private void typeInRdpClient(LabUser user, String command, String file) {
        await("the RDP client's terminal creates " + file)
                .atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    site.lab().typeIntoWindow(command + "\r");
                    return Files.exists(site.host().file("/home/" + user.name() + "/" + file));
                });
    }

    /** Returns a file to which PAM adds a line for each check of the user, and whose removal it then waits for. */
    private Path holdPasswordChecks(LabUser user) throws IOException {
        Files.writeString(site.host().file("/etc/hold-check"), """
                [ "$PAM_USER" = %s ] && [ -e /run/held ] || exit 0
                echo >>/run/held
                while [ -e /run/held ]; do sleep 0.1; done
                """.formatted(user.name()));
        site.host().type("echo 'auth optional pam_exec.so /bin/sh /etc/hold-check' >>/etc/pam.d/common-auth");
        site.afterStory(() -> site.host().type("sed -i /hold-check/d /etc/pam.d/common-auth"));
        return Files.createFile(site.host().file("/run/held"));
    }

    @Test
    void aUserKeepsTypingThroughAnUpgradeAndACrashedGateway() throws IOException {
        TrustingBrowser browser = new TrustingBrowser(site, VIRTUAL_IP);
        openEditor(browser, SHARED_PORTAL);

        LabServer upgraded = machines.promoteHolder();
        upgraded.type(FailoverMachines.UPGRADE);
        browser.run("awaitReconnect");
        typeAndSave(browser, "upgrade");
        LabServer crashing = machines.holder();
        assertThat(crashing).isNotEqualTo(upgraded);

        crashing.type("systemctl kill --signal KILL usher-gateway");
        browser.run("awaitReconnect");
        assertThat(machines.holder()).isNotEqualTo(crashing);

        site.host().type("systemctl restart usher-agent");
        browser.run("awaitReconnect");
        typeAndSave(browser, "agent");
        machines.awaitHealthy();
    }

    @Test
    void aGatewayReturnsToTheBrokerOnItsOwnMachine() {
        LabServer machine = machines.holder();
        String returns = "journalctl --unit usher-gateway | grep -c 'using the broker on this machine again' || true";
        machine.type("systemctl stop usher-broker");
        String before = machine.type(returns);

        machine.type("systemctl start usher-broker");

        Waiting.until(
                "the gateway has returned", LIMIT, () -> !machine.type(returns).equals(before));
        machines.awaitHealthy();
    }

    @Test
    void anAgentlessHostAndHaproxyOutliveALostMajorityAndALostMachine() throws IOException {
        LabServer plain = site.machines().bootDebian("plain", true);
        site.afterStory(plain);
        LabServer holder = machines.holder();
        List<LabServer> others = machines.except(holder);
        configureGateways(plain.address());
        // The only running gateway gets the address, the agentless host and HAProxy's connections.
        others.forEach(machine -> machine.type("systemctl stop usher-gateway"));
        holder.type("systemctl restart usher-gateway");
        RunningScript haproxy = startHaproxy(plain);
        machines.holder();
        LabUser user = addAgentlessHost(plain);
        TrustingBrowser browser = new TrustingBrowser(site, plain.address());
        browser.open(SHARED_PORTAL, user, "plain");
        openEditor(browser, "https://desktops.example.net/");
        await().atMost(LIMIT).until(() -> Files.exists(plain.file("/home/" + user.name() + "/ready")));
        typeAfterASlowLogon(browser, plain);
        others.forEach(machine -> machine.type("systemctl start --no-block usher-gateway"));
        machines.awaitHealthy();

        others.forEach(machine -> machine.type("systemctl stop usher-broker"));
        site.brokers().forEach(machine -> machines.awaitRank(machine, 0));
        await("HAProxy finds no gateway healthy").atMost(LIMIT).until(() -> {
            String log = Files.readString(haproxy.log());
            return log.lastIndexOf("'healthy' has no server") > log.lastIndexOf("Layer7 check passed");
        });
        typeAndSave(browser, "minority");
        others.forEach(machine -> machine.type("systemctl start --no-block usher-broker"));
        assertThat(machines.promoteHolder()).isEqualTo(holder);
        browser.run("assertSameConnection");

        machines.unplug(holder);
        browser.run("awaitReconnect");
        typeAndSave(browser, "unplugged");
        machines.plugIn(holder);
    }

    /** A tab has no old picture to keep after a change of its keyboard layout, or when its host was lost in between. */
    private void typeAfterASlowLogon(TrustingBrowser browser, LabServer host) throws IOException {
        host.type("echo 'auth optional pam_exec.so /bin/sleep 1' >>/etc/pam.d/common-auth");
        browser.run("changeLayoutAndType", "changed");
        awaitSaved("changed");
        host.type("sed -i /sleep/d /etc/pam.d/common-auth");
    }

    private void openEditor(TrustingBrowser browser, String portal) throws IOException {
        LabUser user = site.newUser();
        browser.open(portal, user, "terminal");
        site.inSession(user, awaitFocus("xterm") + "; " + startEditor());
        documents.add(site.host().file("/home/" + user.name() + "/notes.txt"));
    }

    private static String startEditor() {
        return "touch notes.txt; setsid -f mousepad notes.txt >/dev/null 2>&1; " + awaitFocus("mousepad");
    }

    /** Openbox ignores a window that appears while it starts until it gets another event, so this sends one. */
    private static String awaitFocus(String program) {
        return "timeout 90 sh -c 'until xprop -id $(xdotool getactivewindow) WM_CLASS | grep " + program
                + "; do wmctrl -s 0; sleep 0.2; done'";
    }

    private void typeAndSave(TrustingBrowser browser, String word) throws IOException {
        browser.run("typeAndSave", word);
        awaitSaved(word);
    }

    private void awaitSaved(String word) {
        typed.append(word);
        for (Path document : documents) {
            await().atMost(LIMIT).untilAsserted(() -> assertThat(document).hasContent(typed.toString()));
        }
    }

    private void configureGateways(String balancer) {
        site.afterStory(machines::awaitHealthy);
        site.usher("site config set agentless-hosts.port=3391");
        site.afterStory(() -> site.usher("site config unset agentless-hosts"));
        for (LabServer machine : site.brokers()) {
            machine.type("""
                    cp %1$s gateway.yaml
                    echo 'clients: {balancers: [%2$s]}' >>%1$s
                    """.formatted(GATEWAY_FILE, balancer));
            site.afterStory(
                    () -> machine.type("cp gateway.yaml " + GATEWAY_FILE + " && systemctl restart usher-gateway"));
        }
    }

    /** Runs the packaged example in a machine's network, with only the servers changed. */
    private RunningScript startHaproxy(LabServer machine) throws IOException {
        String example = site.host().type("cat /usr/share/doc/usher/examples/haproxy.cfg");
        for (int number = 0; number < 3; number++) {
            example = example.replace(
                    "10.0.0." + (number + 1), site.brokers().get(number).address());
        }
        Path file = Files.writeString(site.lab().clientHome().resolve("haproxy.cfg"), example);
        List<String> command = new ArrayList<>(machine.machine().intoItsNetwork());
        command.addAll(List.of("haproxy", "-db", "-f", file.toString()));
        RunningScript haproxy = site.start("haproxy", log -> command);
        site.afterStory(haproxy);
        return haproxy;
    }

    /** Returns a user whose desktop there is an editor. */
    private LabUser addAgentlessHost(LabServer host) throws IOException {
        LabUser user = site.newUser();
        String home = "/home/" + user.name();
        host.type(InstalledSite.commandToAdd(user) + " && adduser xrdp ssl-cert && systemctl stop xrdp");
        Files.writeString(host.file(home + "/.xsession"), "openbox & " + startEditor() + " && touch ready; wait\n");
        documents.add(host.file(home + "/notes.txt"));
        site.createPermanentPool("plain");
        site.runInBrowser("host-administration.mjs", "addToTheWrongPoolAndMove", SHARED_PORTAL, host.address());
        host.type("systemctl start xrdp");
        site.usher("resource create plain --pool plain");
        site.afterStory(() -> site.usher("resource delete plain --yes"));
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> site.usher("host list --pool plain").contains(" UP "));
        return user;
    }
}
