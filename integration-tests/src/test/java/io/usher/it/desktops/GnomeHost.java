package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.function.Supplier;

/** The host g1 of an {@link InstalledSite}, in the pool {@code gnome}, as the README's line for GNOME makes it. */
final class GnomeHost {
    static final String RESOURCE = "wayland";

    /** Runs a shell line as a user, with the environment of their desktop. */
    private static final String IN_SESSION = """
            cd "/home/$1"
            exec setpriv --reuid "$1" --regid "$1" --init-groups --reset-env bash -c '
              export XDG_RUNTIME_DIR=/run/user/$UID
              set -a; eval "$(systemctl --user show-environment)"; set +a
              exec sh -c "$0"' "$2"
            """;

    /** Leaves the overview, in which GNOME starts. A busy client may release a key so late that it would repeat. */
    private static final String OPEN_TERMINAL = """
            mkdir kept
            gsettings set org.gnome.desktop.peripherals.keyboard repeat false
            overview="org.gnome.Shell /org/gnome/Shell org.gnome.Shell OverviewActive"
            until busctl --user get-property $overview 2>&1 | grep -q true; do sleep 0.2; done
            gapplication launch org.gnome.Console
            until pgrep --parent "$(pgrep -u "$USER" -x kgx)" >/dev/null; do sleep 0.2; done
            busctl --user set-property $overview b false
            """;

    private final InstalledSite site;
    private final LabServer server;

    GnomeHost(InstalledSite site) throws IOException {
        this.site = site;
        site.createPermanentPool("gnome");
        server = boot(site, "g1");
        site.machines().type("g1", installation().replace("TOKEN", site.newHostToken()));
    }

    /** Returns the README's line, which the manual's page repeats. */
    static String installation() throws IOException {
        String line = Files.readAllLines(InstalledMachines.SOURCE_TREE.resolve("README.md")).stream()
                .filter(text -> text.startsWith("g1# "))
                .findFirst()
                .orElseThrow();
        assertThat(InstalledMachines.SOURCE_TREE.resolve("broker-node/docs/gnome.md"))
                .content()
                .contains(line);
        return line.substring("g1# ".length());
    }

    /** Boots a machine that has the packages of GNOME, and not yet those of Usher. */
    static LabServer boot(InstalledSite site, String name) throws IOException {
        LabServer server = site.machines().boot(name, new LabServer.Image(InstalledMachines.root("gnome"), true));
        // As on a real machine. Without it, systemd passes no credentials to a service.
        server.type("mount --make-rshared /");
        Files.writeString(server.file("/root/in-session"), IN_SESSION);
        Files.writeString(server.file("/opt/open-terminal"), OPEN_TERMINAL);
        return server;
    }

    LabServer server() {
        return server;
    }

    /** Publishes its desktop for one story. */
    void publish(String options) {
        site.usher(("resource create " + RESOURCE + " --pool gnome --display-name GNOME " + options).strip());
        site.afterStory(() -> site.usher("resource delete " + RESOURCE + " --yes"));
    }

    /** Runs a shell line in the folder of the RDP server's certificate, and restarts the agent. */
    void changeCertificate(String line) {
        server.type("cd /var/lib/usher-agent/rdp && " + line + " && systemctl restart usher-agent");
        eventually(() -> site.attempt("host check g1").output(), "RDP server +ok");
    }

    /** Creates an account on both hosts of the site. Its desktop ends with the story. */
    LabUser newUser() {
        LabUser user = site.newUser();
        server.type(InstalledSite.commandToAdd(user));
        site.afterStory(() -> {
            server.type("loginctl terminate-user " + user.name() + " || true");
            awaitNothingLeft(user);
        });
        return user;
    }

    String inSession(LabUser user, String line) {
        return server.machine().run("bash", "-e", "/root/in-session", user.name(), line);
    }

    /** Opens a terminal on the new desktop of an RDP client. Only this terminal is then in the folder "kept". */
    void openTerminal(LabUser user) {
        awaitState(user, "ACTIVE");
        inSession(user, "timeout 100 sh /opt/open-terminal");
        typeInRdpClient(user, "cd ~/kept; touch before", "before");
    }

    void awaitState(LabUser user, String state) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(site.usher("session list --user " + user.name()))
                        .contains(" " + state + " "));
    }

    /**
     * Repeats a command until it has created a file there, because keys are lost while the client has no connection.
     */
    void typeInRdpClient(LabUser user, String command, String file) {
        await("the RDP client's terminal creates " + file)
                .atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    site.lab().typeIntoWindow(command + "\r");
                    return Files.exists(server.file("/home/" + user.name() + "/kept/" + file));
                });
    }

    /** Returns the names of a user's processes. */
    String processes(LabUser user) {
        return server.type("ps --no-headers -o comm -u " + user.name() + " || true");
    }

    void awaitNothingLeft(LabUser user) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(processes(user)).isEmpty());
    }

    /** Starts a script for which {@code onHost} and {@code inSession} mean this host. */
    RunningScript startBrowser(String script, LabUser user, String argument) throws IOException {
        return site.startBrowser(server, script, InstalledSite.SHARED_PORTAL, user.name(), user.password(), argument);
    }

    static void eventually(Supplier<String> output, String pattern) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(output.get()).containsPattern(pattern));
    }
}
