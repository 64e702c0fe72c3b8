package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.MethodDescriptor;
import io.usher.it.client.CallOutcome;
import io.usher.it.client.Endpoint;
import io.usher.it.client.UsherClient;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.GetSessionRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListActionsResponse;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Changes and examines the site of a {@link HostLab}. Changes go through the command line, and polling through the API,
 * which is cheaper.
 */
final class TrialSite implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(90);

    private final DesktopLab lab;
    private final CommandLine usher;
    private final UsherClient client;
    private final Map<DesktopHost, List<Endpoint>> brokers = new HashMap<>();
    private final Map<DesktopHost, OsProcess> agents = new HashMap<>();
    private final List<Endpoint> endpoints;
    private final Map<DesktopHost, List<OsProcess>> links = new HashMap<>();
    private final Deque<Runnable> undo = new ArrayDeque<>();

    /** A user's desktop with the client that shows it. */
    record Desktop(Assignment assignment, DesktopClient window, String xServer) {
        String session() {
            return assignment.getSession();
        }
    }

    TrialSite(TestCluster cluster, DesktopLab lab) {
        this.lab = lab;
        this.endpoints = cluster.endpoints();
        this.usher = new CommandLine(cluster.endpoints());
        this.client = cluster.client();
    }

    /** Runs a command whose words are separated by single spaces, and returns its JSON. */
    String run(String line) {
        return usher.run(line.split(" ", -1));
    }

    /** Runs a command, and another one after the test. */
    void change(String line, String reversal) {
        run(line);
        afterTest(() -> run(reversal));
    }

    /** Publishes a resource in the pool for this test. */
    void publish(String id, String options) {
        change("resource create " + id + " --pool=office " + options, "resource delete " + id + " --yes");
    }

    void afterTest(Runnable action) {
        undo.push(action);
    }

    /** Leaves the site as the test found it. */
    void reset() {
        openSessions().stream()
                .map(Session::getUser)
                .distinct()
                .forEach(user -> run("session reset --yes --user=" + user));
        Waiting.until("all sessions have ended", LIMIT, () -> openSessions().isEmpty());
        while (!undo.isEmpty()) {
            undo.pop().run();
        }
    }

    /**
     * Adds a host to the pool. It reaches all brokers, through sockets in its folder.
     *
     * @param configured the brokers that its agent is told of
     */
    DesktopHost join(DesktopHost host, List<Endpoint> configured) {
        for (Endpoint broker : endpoints) {
            String listen = "TCP4-LISTEN:" + broker.port() + ",bind=127.0.0.1,fork,reuseaddr";
            host.start("bridge", List.of("socat", listen, "UNIX-CONNECT:" + socket(host, broker)));
        }
        connect(host);
        brokers.put(host, configured);
        reportLicences(host, 0);
        startAgent(host, "");
        return host;
    }

    /** Lets a host reach the brokers, unless it does already. */
    void connect(DesktopHost host) {
        links.computeIfAbsent(
                host,
                absent -> endpoints.stream().map(broker -> link(host, broker)).toList());
    }

    private static OsProcess link(DesktopHost host, Endpoint broker) {
        String listen = "UNIX-LISTEN:" + socket(host, broker) + ",fork,mode=600,unlink-early";
        return OsProcess.start("link", List.of("socat", listen, "TCP4:" + broker.address()), host.log("link.out"));
    }

    /** Breaks the host's connections to the brokers. Clients still reach it. */
    void cutOff(DesktopHost host) {
        for (OsProcess link : Objects.requireNonNull(links.remove(host))) {
            // Paused first, so that it forks for no further connection.
            link.pause();
            ProcessHandle.of(link.pid()).ifPresent(socat -> socat.children().forEach(ProcessHandle::destroyForcibly));
            link.kill();
        }
    }

    private static Path socket(DesktopHost host, Endpoint broker) {
        return host.log(broker.broker() + ".socket");
    }

    @Override
    public void close() {
        List.copyOf(links.keySet()).forEach(this::cutOff);
    }

    /** Sets what the host's program for custom counters prints. */
    void reportLicences(DesktopHost host, int permille) {
        write(host.log("counters.json"), "{\"licences\":" + permille + "}\n");
    }

    /** The file that the host's reboot command creates. */
    static Path rebootMark(DesktopHost host) {
        return host.log("rebooted");
    }

    /** Stops the agent, and starts one with further lines in its configuration. */
    void restartAgent(DesktopHost host, String more) {
        OsProcess agent = Objects.requireNonNull(agents.remove(host));
        // The started process only enters the host; the agent is its child.
        ProcessHandle.of(agent.pid()).ifPresent(entry -> entry.children().forEach(ProcessHandle::destroy));
        agent.awaitEnd(LIMIT);
        startAgent(host, more);
    }

    private void startAgent(DesktopHost host, String more) {
        String before = hosts().stream()
                .filter(known -> known.getName().equals(name(host)))
                .map(Host::getIncarnation)
                .collect(Collectors.joining());
        Path file = host.log("agent.yaml");
        write(file, """
                host: {id: %s, pool: office, endpoint: '%s', reboot-command: [touch, '%s']}
                door: {listen: '%2$s'}
                counters: {program: [cat, '%s'], interval: 1s}
                brokers: [%s]
                %s
                """.formatted(
                        host.name(),
                        host.endpoint(),
                        rebootMark(host),
                        host.log("counters.json"),
                        Objects.requireNonNull(brokers.get(host)).stream()
                                .map(known -> "'" + known.address() + "'")
                                .collect(Collectors.joining(", ")),
                        more));
        String program = Installation.ofThisBuild().home().resolve("bin/usher").toString();
        agents.put(host, host.start("agent", List.of(program, "agent", "--config=" + file)));
        awaitHost(
                host,
                "has a new agent",
                found -> found.getState() == Host.State.STATE_UP
                        && !found.getIncarnation().equals(before));
    }

    /** Asks for a session with the arguments of {@code usher assign}. */
    Assignment assign(String arguments) {
        String printed = run("assign " + arguments);
        AssignSessionResponse.Builder response = AssignSessionResponse.newBuilder();
        try {
            // A user who waits is first told the position in the queue.
            JsonFormat.parser().merge(printed.substring(printed.indexOf('{')), response);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("usher assign printed no assignment: " + printed, e);
        }
        return response.getAssignment();
    }

    /** Asks for a session, expects it on this host, and logs on there. */
    Desktop open(LabUser user, DesktopHost host, String arguments) {
        return open(user, host, assign("--user=" + user.name() + " " + arguments));
    }

    Desktop open(LabUser user, DesktopHost host, Assignment assignment) {
        assertThat(assignment.getHost())
                .as(() -> run("explain " + assignment.getSession()).replaceAll("\\s+", " "))
                .isEqualTo(name(host));
        DesktopClient window = lab.connect(user, assignment.getEndpoint(), assignment.getTicket(), 0);
        return new Desktop(assignment, window, awaitDesktop(user, host, assignment.getSession()));
    }

    /** Returns the process id of the X server, once the client is attached to it and the brokers know that. */
    String awaitDesktop(LabUser user, DesktopHost host, String session) {
        awaitSession(
                session,
                "is active on its host",
                found -> found.getState() == Session.State.STATE_ACTIVE
                        && found.getHostKey().startsWith("xrdp-"));
        Waiting.until("a client is attached", LIMIT, host::hasClient);
        return host.desktopOf(user).orElseThrow();
    }

    /** Closes the client, as a user who wants to come back. */
    void leave(Desktop desktop) {
        desktop.window().close();
        awaitState(desktop.session(), Session.State.STATE_DISCONNECTED);
    }

    /** Waits until a desktop is gone, for the brokers and on its host. */
    void awaitEnd(LabUser user, DesktopHost host, Desktop desktop) {
        awaitState(desktop.session(), Session.State.STATE_ENDED);
        Waiting.until(
                "the X server has ended", LIMIT, () -> host.desktopOf(user).isEmpty());
        desktop.window().awaitEnd(LIMIT);
    }

    void awaitState(String session, Session.State state) {
        awaitSession(session, "is " + state, found -> found.getState() == state);
    }

    void awaitSession(String session, String what, Predicate<Session> condition) {
        Waiting.until(session + " " + what, LIMIT, () -> condition.test(session(session)));
    }

    void awaitHost(DesktopHost host, String what, Predicate<Host> condition) {
        Waiting.until(
                host.name() + " " + what,
                LIMIT,
                () -> hosts().stream().anyMatch(found -> found.getName().equals(name(host)) && condition.test(found)));
    }

    Session session(String name) {
        return ask(
                        SessionServiceGrpc.getGetSessionMethod(),
                        GetSessionRequest.newBuilder().setName(name).build())
                .getSession();
    }

    List<Session> openSessions() {
        return ask(SessionServiceGrpc.getListSessionsMethod(), ListSessionsRequest.getDefaultInstance())
                .getSessionsList()
                .stream()
                .filter(session -> session.getState() != Session.State.STATE_ENDED)
                .toList();
    }

    /** Includes the actions of earlier tests. */
    List<Action> actions() {
        return usher.ask(ListActionsResponse.newBuilder(), "action", "list").getActionsList();
    }

    private List<Host> hosts() {
        return ask(HostServiceGrpc.getListHostsMethod(), ListHostsRequest.getDefaultInstance())
                .getHostsList();
    }

    private <Q extends Message, A extends Message> A ask(MethodDescriptor<Q, A> method, Q request) {
        CallOutcome<A> outcome = client.call(method, request, LIMIT);
        if (outcome instanceof CallOutcome.Answered<A> answered) {
            return answered.answer();
        }
        throw new IllegalStateException(method.getFullMethodName() + " failed: " + outcome);
    }

    private static String name(DesktopHost host) {
        return "hosts/" + host.name();
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
