package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.browser.BrowserScript;
import io.usher.it.cluster.CommandResult;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.CleanSite;
import io.usher.it.fixture.Fixture;
import io.usher.it.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The site that {@code quick-start.md} and {@code first-steps.md} set up, by the commands on those pages: three
 * brokers, a host with Xfce, and the resources {@code desktop}, {@code editor} and {@code terminal}. The lab has no
 * mirror, so {@code scripts/lab-root} has installed the dependencies, and apt fails if a line needs any other.
 */
final class InstalledSite implements Fixture {
    static final Duration LIMIT = Duration.ofMinutes(2);
    /** Stands for the one in the manual. */
    static final String VIRTUAL_IP = "10.99.0.100";

    static final String SHARED_PORTAL = "https://" + VIRTUAL_IP + "/";

    /** Prints the settings of xrdp's session manager, and names the helper's file if there is one. */
    static final String SESMAN = "cat /etc/xrdp/sesman.ini && find /etc/xrdp -name 'usher-session*'";

    /**
     * Runs a shell line as a user, with the environment of the session's panel or task bar. The newest process of that
     * name can be a fork that is about to start a plug-in or exit, and its environment then ends in the middle of a
     * read. {@code cat} needs one read, so it gets all or nothing.
     */
    private static final String IN_SESSION = """
            copy=$(mktemp)
            until panel=$(pgrep -n -r R,S,D -u "$1" -x 'xfce4-panel|tint2') &&
                cat "/proc/$panel/environ" >"$copy" 2>/dev/null && grep -qz ^DISPLAY= "$copy"; do
              ((SECONDS < 90)) || { echo "$1 has no panel or task bar" >&2; exit 1; }
              sleep 0.2
            done
            mapfile -d '' variables <"$copy"
            rm "$copy"
            cd "/home/$1"
            exec setpriv --reuid "$1" --regid "$1" --init-groups env -i "${variables[@]}" sh -c "$2"
            """;

    private final Workspace workspace;
    private final DesktopLab lab;
    private final InstalledMachines machines;
    private final WorkstationCommands commands;
    private final List<LabServer> brokers = new ArrayList<>();
    private final LabServer host;
    private final String originalSesman;
    private final CleanSite clean;
    private final Deque<AutoCloseable> undo = new ArrayDeque<>();
    private @Nullable Hypervisor spare;
    private @Nullable ContainerHost nest;
    private @Nullable GnomeHost gnome;
    private int users;

    InstalledSite(Workspace workspace) throws IOException {
        this.workspace = workspace;
        BrowserScript.installPackages(workspace.folder());
        lab = workspace.keep(DesktopLab.start(InstalledMachines.SOURCE_TREE, List.of()));
        machines = new InstalledMachines(lab, workspace.folder());
        commands =
                workspace.keep(new WorkstationCommands(lab, workspace.folder().resolve("workstation.log")));
        // Not in saveLogs(), which a failed start does not reach.
        workspace.keep((AutoCloseable) machines::saveLogs);
        for (String name : List.of("m1", "m2", "m3")) {
            brokers.add(machines.bootDebian(name, false));
        }
        host = machines.bootDebian("h1", true);
        originalSesman = host.type(SESMAN);
        Files.writeString(host.file("/root/in-session"), IN_SESSION);
        followFirstSteps(followQuickStart());
        await("the first backups")
                .atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(usher("backup list"))
                        .containsPattern("m1 .*VERIFIED")
                        .containsPattern("m2 .*VERIFIED")
                        .containsPattern("m3 .*VERIFIED"));
        // Otherwise every restart and every new certificate derives keys from the passphrase, for seconds each.
        usher("backup schedule --off --yes");
        usher("resource create terminal --command-line xterm --pool office");
        clean = new CleanSite(this::usher);
    }

    /** Returns the output of {@code usher site create}. */
    private String followQuickStart() throws IOException {
        String created = "";
        for (ManualCommand command : ManualCommand.onPage("quick-start.md")) {
            assertThat(InstalledMachines.SOURCE_TREE.resolve("README.md"))
                    .content()
                    .contains(command.line() + "\n");
            String output = machines.type(command.machine(), command.withTokensFrom(created));
            created = created.isEmpty() ? output : created;
            if (command.machine().equals(host.name())) {
                assertThat(created).contains(find(command.line(), "apt install [^&]*(?= &&)") + "\n");
            } else if (!command.machine().equals(ManualCommand.WORKSTATION)) {
                assertThat(output).contains(SHARED_PORTAL);
            }
        }
        return created;
    }

    private void followFirstSteps(String created) throws IOException {
        for (ManualCommand command : ManualCommand.onPage("first-steps.md")) {
            machines.type(
                    command.machine(),
                    command.withTokensFrom(created).replaceFirst("^passwd ", "yes Bob-s3cret | passwd "));
        }
    }

    DesktopLab lab() {
        return lab;
    }

    InstalledMachines machines() {
        return machines;
    }

    LabServer host() {
        return host;
    }

    List<LabServer> brokers() {
        return List.copyOf(brokers);
    }

    LabServer primary() {
        String status = await("a primary")
                .atMost(LIMIT)
                .until(() -> attempt("cluster status").output(), text -> text.contains(" PRIMARY "));
        String name = find(status, "(?m)^\\S+(?=.* PRIMARY )");
        return brokers.stream()
                .filter(broker -> broker.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the own address of a broker's portal, counting from 0. */
    String portal(int broker) {
        return "https://" + brokers.get(broker).address() + "/";
    }

    /** Returns what {@link #SESMAN} printed before Usher was installed. */
    String originalSesman() {
        return originalSesman;
    }

    /** Returns a machine that has the package and is not in the site. It has this machine's programs, such as qemu. */
    Hypervisor spare() throws IOException {
        if (spare == null) {
            LabServer server = machines.boot("spare", LabServer.Image.THIS_MACHINE);
            server.type(
                    InstalledMachines.SOURCE_TREE + "/scripts/lib/register-java " + System.getProperty("java.home"));
            machines.type("spare", "apt install --no-install-recommends ./usher.deb");
            spare = new Hypervisor(server);
        }
        return spare;
    }

    /** Returns a machine for containers that has the sealed template of the manual. */
    ContainerHost nest() throws IOException {
        if (nest == null) {
            nest = new ContainerHost(this, newUser());
        }
        return nest;
    }

    GnomeHost gnome() throws IOException {
        if (gnome == null) {
            gnome = new GnomeHost(this);
        }
        return gnome;
    }

    /** Runs a command as the administrator, without a shell, and requires that it succeeds. */
    String usher(String arguments) {
        CommandResult result = attempt(arguments);
        if (result.status() != 0) {
            throw new IllegalStateException(
                    "'usher " + arguments + "' ended with " + result.status() + ": " + result.output());
        }
        return result.output();
    }

    /** The same for a command that may fail. */
    CommandResult attempt(String arguments) {
        return commands.run(arguments);
    }

    String newHostToken() {
        return find(usher("token create host"), "usher_\\S+");
    }

    /** Creates an account on the host. Its session ends with the story. */
    LabUser newUser() {
        return newUser("user" + users);
    }

    LabUser newUser(String name) {
        LabUser user = LabUser.of(name, ++users);
        host.type(commandToAdd(user));
        afterStory(() -> logOff(user));
        return user;
    }

    static String commandToAdd(LabUser user) {
        return "useradd --create-home --shell /bin/bash %1$s && echo %1$s:%2$s | chpasswd"
                .formatted(user.name(), user.password());
    }

    /** Ends the user's session, if there is one. */
    void logOff(LabUser user) {
        host.type("pkill -u " + user.name() + " -x Xorg || test $? = 1");
        Waiting.until(
                user + "'s X server has ended",
                LIMIT,
                () -> processes(user, "Xorg").isEmpty());
        // A desktop that loses its X server while it starts leaves programs behind.
        host.type("pkill -u " + user.name() + " || test $? = 1");
    }

    /** Returns the ids of a user's processes on the host that have this name. */
    List<String> processes(LabUser user, String program) {
        return host.type("pgrep -u " + user.name() + " -x " + program + " || test $? = 1")
                .lines()
                .toList();
    }

    void awaitProgram(LabUser user, String program) {
        Waiting.until(
                user + " runs " + program,
                LIMIT,
                () -> !processes(user, program).isEmpty());
    }

    /** Runs a shell line in the user's session, once that has a panel or task bar. */
    String inSession(LabUser user, String line) {
        return host.machine().run("bash", "-e", "/root/in-session", user.name(), line);
    }

    /** Runs a script that imports {@code installed-site.mjs} on the workstation, and returns its output. */
    String runInBrowser(String script, String... arguments) throws IOException {
        return startBrowser(script, arguments).awaitSuccess();
    }

    RunningScript startBrowser(String script, String... arguments) throws IOException {
        return startBrowser(host, script, arguments);
    }

    RunningScript startBrowser(LabServer itsHost, String script, String... arguments) throws IOException {
        return start(script, log -> BrowserScript.command(browserPrefix(itsHost, log), script, arguments));
    }

    private List<String> browserPrefix(LabServer itsHost, Path log) {
        List<String> prefix = new ArrayList<>(lab.intoClientNetwork());
        prefix.addAll(List.of(
                "env",
                "HOME=" + lab.clientHome(),
                "LAB_USHER=" + Installation.ofThisBuild().home().resolve("bin/usher"),
                "LAB_HOST_SHELL=" + String.join(" ", itsHost.machine().shell()),
                "LAB_LOG=" + log));
        return prefix;
    }

    /** Starts a program that ends with the site at the latest. Its command may depend on the path of its log. */
    RunningScript start(String name, Function<Path, List<String>> command) throws IOException {
        Path log = Files.createTempFile(workspace.folder(), name, ".log");
        OsProcess process = OsProcess.start(name, command.apply(log), log);
        return workspace.keep(new RunningScript(process, log));
    }

    /** Creates a pool that only this story uses, and that remains afterwards with its hosts. */
    void createPermanentPool(String id) {
        usher("pool create " + id);
        clean.ignorePool(id);
    }

    /** Undoes a change after the story has passed, latest first. */
    void afterStory(AutoCloseable step) {
        undo.push(step);
    }

    @Override
    public void reset() throws Exception {
        while (!undo.isEmpty()) {
            undo.pop().close();
        }
    }

    @Override
    public List<String> leftovers() {
        String status = attempt("cluster status").output();
        boolean allBrokersServe = status.contains(" PRIMARY ") && status.split(" SECONDARY ", -1).length == 3;
        return allBrokersServe ? clean.leftovers() : List.of("a broker is missing: " + status);
    }

    @Override
    public void saveLogs() {
        lab.keepLogs(workspace.folder());
    }

    private static String find(String text, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as(pattern + " in " + text).isTrue();
        return found.group();
    }
}
