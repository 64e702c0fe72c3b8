package io.usher.it.desktops;

import io.usher.it.client.Endpoint;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.Waiting;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.GetSessionResponse;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.ListActionsResponse;
import io.usher.proto.v1.ListHostsResponse;
import io.usher.proto.v1.ListSessionsResponse;
import io.usher.proto.v1.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Sets up the brokers of a site for the desktops of the lab, and reads their state, all through the command line. */
final class DesktopSite {
    static final String POOL = "desktops";
    private static final String RESOURCE = "desktop";
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final Path home;
    private final List<Endpoint> brokers;
    private final CommandLine usher;

    /**
     * A site whose brokers run already.
     *
     * @param home folder of the installation
     */
    DesktopSite(Path home, List<Endpoint> brokers) {
        this.home = home;
        this.brokers = List.copyOf(brokers);
        this.usher = new CommandLine(brokers);
    }

    /** Publishes a desktop. Its hosts share one machine, so that they differ only in their sessions. */
    void publish() {
        usher.run("pool", "create", POOL, "--counters=sessions", "--max-sessions-per-host=4");
        usher.run("resource", "create", RESOURCE, "--kind=desktop", "--pool=" + POOL);
    }

    /** Publishes a text editor, a calculator and a terminal in the pool of the desktop. */
    void publishApplications() {
        publishApplication("editor", "Text editor", "mousepad", "document");
        publishApplication("calc", "Calculator", "galculator", "spreadsheet");
        publishApplication("term", "Terminal", "xterm -fa Monospace -fs 12", "terminal");
    }

    private void publishApplication(String id, String name, String command, String icon) {
        usher.run(
                "resource",
                "create",
                id,
                "--pool=" + POOL,
                "--display-name=" + name,
                "--command-line=" + command,
                "--icon=" + icon);
    }

    /** Starts the agent of a host, on that host. */
    OsProcess startAgent(DesktopHost host) {
        return startAgent(host, POOL, "");
    }

    /** The same for a host of any pool, with further lines in its configuration. */
    OsProcess startAgent(DesktopHost host, String pool, String more) {
        brokers.forEach(broker -> host.reachLoopback(broker.port()));
        String list = brokers.stream()
                .map(broker -> "  - 127.0.0.1:" + broker.port() + "\n")
                .collect(Collectors.joining());
        Path file = host.log("agent.yaml");
        try {
            Files.writeString(file, """
                    host:
                      id: %s
                      pool: %s
                      endpoint: %s
                    door:
                      listen: %s
                      backend: 127.0.0.1:%d
                    source: xrdp
                    brokers:
                    %s""".formatted(
                    host.name(), pool, host.endpoint(), host.endpoint(), DesktopHost.SESSION_PORT, list + more));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
        return host.start("agent", agentCommand(host));
    }

    /** Returns the command line of a host's agent. Its configuration exists once the agent has been started. */
    static List<String> agentCommand(DesktopHost host) {
        return List.of(DesktopHost.INSTALLATION + "/bin/usher", "agent", "--config=" + host.log("agent.yaml"));
    }

    /** Starts a gateway on a host whose agent runs, and returns its address for clients. */
    String startGateway(DesktopHost host) {
        host.start("gateway", gatewayCommand("--ports=" + host.gateway() + "=" + RESOURCE));
        Waiting.until("the gateway listens", LIMIT, () -> host.isListening(DesktopHost.GATEWAY_PORT));
        return host.gateway();
    }

    /** Returns the command line of a gateway of this site. */
    List<String> gatewayCommand(String option) {
        String known =
                brokers.stream().map(broker -> "127.0.0.1:" + broker.port()).collect(Collectors.joining(","));
        return List.of(home.resolve("bin/usher").toString(), "gateway", option, "--brokers=" + known);
    }

    /** Has clients reach a host at another address. */
    void route(DesktopHost host, String endpoint) {
        usher.run("host", "update", host.name(), "--route=direct=" + endpoint);
    }

    /** Gives the desktop a name for its tile, and makes a host account an administrator. */
    void furnishPortal(LabUser administrator) {
        usher.run("resource", "update", RESOURCE, "--display-name=Office desktop");
        usher.run("site", "config", "set", "security.host-account-roles=true", "--yes");
        usher.run("role", "grant", "admin", "user:" + administrator.name());
    }

    /** Waits until a host is up. */
    void awaitHost(DesktopHost host) {
        Waiting.until(
                "host " + host.name() + " is up",
                LIMIT,
                () -> usher.ask(ListHostsResponse.newBuilder(), "host", "list").getHostsList().stream()
                        .anyMatch(found -> found.getName().equals("hosts/" + host.name())
                                && found.getState() == Host.State.STATE_UP));
    }

    /** Opens a host for new users, or closes it. */
    void open(DesktopHost host, boolean isOpen) {
        usher.run("host", isOpen ? "enable" : "drain", host.name());
    }

    Assignment assign(LabUser user) {
        return usher.ask(AssignSessionResponse.newBuilder(), "assign", "--user=" + user.name(), RESOURCE)
                .getAssignment();
    }

    Session session(String name) {
        return usher.ask(GetSessionResponse.newBuilder(), "session", "get", id(name))
                .getSession();
    }

    /** Waits until a user has a session in this state, and returns it. */
    Session awaitSession(LabUser user, Session.State state) {
        return Waiting.forValue(
                user + " has a session that is " + state,
                LIMIT,
                () -> usher
                        .ask(ListSessionsResponse.newBuilder(), "session", "list", "--user=" + user.name())
                        .getSessionsList()
                        .stream()
                        .filter(session -> session.getState() == state)
                        .findFirst());
    }

    void awaitState(String session, Session.State state) {
        Waiting.until(session + " is " + state, LIMIT, () -> session(session).getState() == state);
    }

    void end(String session) {
        usher.run("session", "end", id(session), "--yes");
    }

    /** Ends every session, and waits until the brokers know that. */
    void endAllSessions() {
        openSessions().forEach(session -> end(session.getName()));
        Waiting.until("all sessions have ended", LIMIT, () -> openSessions().isEmpty());
    }

    private List<Session> openSessions() {
        return usher.ask(ListSessionsResponse.newBuilder(), "session", "list").getSessionsList();
    }

    /** Runs an action on a session, and returns when the brokers have recorded it. */
    void act(String session, String verb, String... options) {
        List<String> command = new ArrayList<>(List.of("session", verb, id(session)));
        command.addAll(List.of(options));
        usher.run(command.toArray(String[]::new));
    }

    /** Waits until the brokers report the result of an action, and of no other. */
    void awaitAction(String session, Action.Kind kind, Action.State state) {
        Waiting.until(
                kind + " of " + session + " is " + state,
                LIMIT,
                () -> usher
                        .ask(ListActionsResponse.newBuilder(), "action", "list", "--session=" + id(session))
                        .getActionsList()
                        .stream()
                        .anyMatch(action -> action.getKind() == kind && action.getState() == state));
    }

    private static String id(String name) {
        return name.substring(name.indexOf('/') + 1);
    }
}
