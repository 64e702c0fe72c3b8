package io.usher.it.bench;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.usher.it.client.Endpoint;
import io.usher.it.cluster.LinkState;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.PeerProxies;
import io.usher.it.cluster.SiteTls;
import io.usher.it.cluster.Waiting;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Three etcd processes on loopback with their own real disks and default settings, for comparison. */
public final class EtcdCluster implements ReplicatedServers {

    private static final int SIZE = 3;
    private static final int VALUE_BYTES = 100;
    private static final Duration START_LIMIT = Duration.ofSeconds(30);

    private final Path folder;
    private final Optional<SiteTls> tls;
    private final Map<String, OsProcess> members = new ConcurrentHashMap<>();
    private final Map<String, Ports> ports = new TreeMap<>();
    private final PeerProxies proxies = new PeerProxies(() -> Maps.transformValues(members, OsProcess::pid));
    private final AtomicLong keys = new AtomicLong();

    private final Startup startup;

    private record Ports(int client, int peer, int advertisedPeer) {

        String address() {
            return "127.0.0.1:" + client;
        }
    }

    private EtcdCluster(Path folder, boolean isRelayed, Optional<SiteTls> tls) {
        this.tls = tls;
        this.folder = folder;
        for (int i = 0; i < SIZE; i++) {
            int client = FreePorts.next(2);
            int peer = client + 1;
            ports.put("e" + i, new Ports(client, peer, isRelayed ? proxies.add("e" + i, peer) : peer));
        }
        long started = System.nanoTime();
        ports.keySet().forEach(this::startMember);
        awaitLeader(any -> true);
        this.startup = Startup.since(started, pids());
    }

    /** Whether this machine has an etcd. */
    static boolean isInstalled() {
        return version().isPresent();
    }

    /** Returns the version, such as etcd 3.4.23. */
    public static Optional<String> version() {
        try {
            Process process = new ProcessBuilder("etcd", "--version")
                    .redirectErrorStream(true)
                    .start();
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return text.lines()
                    .filter(line -> line.startsWith("etcd Version:"))
                    .map(line ->
                            "etcd " + line.substring("etcd Version:".length()).strip())
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Starts the members and waits for a leader. Relayed ones talk through proxies, as {@link #setLinksOf} needs. */
    public static EtcdCluster start(Path folder, boolean isRelayed) {
        createFolder(folder);
        return new EtcdCluster(folder, isRelayed, Optional.empty());
    }

    /** Starts members that require the same certificates as the brokers of a site, if there is a CA. */
    static EtcdCluster start(Path folder, Optional<SiteTls> tls) {
        createFolder(folder);
        return new EtcdCluster(folder, false, tls);
    }

    @Override
    public Startup startup() {
        return startup;
    }

    @Override
    public String primary() {
        return portsOf(awaitLeader(any -> true)).address();
    }

    @Override
    public void killPrimary() {
        process(awaitLeader(any -> true)).kill();
    }

    /** Starts a member, with its data if it has run before. */
    public void startMember(String name) {
        String all = ports.keySet().stream()
                .map(member -> member + "=" + url(portsOf(member).advertisedPeer()))
                .collect(Collectors.joining(","));
        Ports own = portsOf(name);
        List<String> command = Lists.newArrayList(
                "etcd",
                "--name=" + name,
                "--data-dir=" + folder.resolve(name),
                "--listen-client-urls=" + url(own.client()),
                "--advertise-client-urls=" + url(own.client()),
                "--listen-peer-urls=" + url(own.peer()),
                "--initial-advertise-peer-urls=" + url(own.advertisedPeer()),
                "--initial-cluster=" + all,
                "--initial-cluster-state=new",
                "--log-level=error");
        tls.map(site -> site.authority().directoryOf("b1"))
                .ifPresent(files -> command.addAll(List.of(
                        "--cert-file=" + files.apiCertificate(),
                        "--key-file=" + files.apiKey(),
                        "--trusted-ca-file=" + files.authority(),
                        "--client-cert-auth",
                        "--peer-cert-file=" + files.peerCertificate(),
                        "--peer-key-file=" + files.peerKey(),
                        "--peer-trusted-ca-file=" + files.brokersAuthority(),
                        "--peer-client-cert-auth")));
        members.put(name, OsProcess.start("etcd " + name, command, folder.resolve(name + ".log")));
    }

    private String url(int port) {
        return (tls.isPresent() ? "https" : "http") + "://127.0.0.1:" + port;
    }

    private Ports portsOf(String member) {
        return Objects.requireNonNull(ports.get(member));
    }

    /** Returns the latest process of a member. */
    public OsProcess process(String member) {
        return Objects.requireNonNull(members.get(member));
    }

    /** Sets which traffic passes between a member and the others. */
    public void setLinksOf(String member, LinkState state) {
        proxies.setAround(member, state);
    }

    /** Waits until one of the candidates leads, and returns its name. */
    public String awaitLeader(Predicate<String> candidates) {
        return Waiting.forValue(
                "an etcd leader",
                START_LIMIT,
                () -> ports.keySet().stream()
                        .filter(candidates)
                        .filter(this::leads)
                        .findFirst());
    }

    /** Returns a target for puts of new keys. */
    Target puts(int inFlight) {
        return new GrpcTarget<>(this::connectToPrimary, inFlight, EtcdMessages.put(), this::nextPut);
    }

    private byte[] nextPut() {
        return EtcdMessages.putRequest(
                ("user-" + keys.incrementAndGet()).getBytes(StandardCharsets.UTF_8), new byte[VALUE_BYTES]);
    }

    @Override
    public List<String> addresses() {
        return ports.values().stream().map(Ports::address).toList();
    }

    @Override
    public ManagedChannel connect(String address) {
        return ProbeTarget.channel(address, tls.map(SiteTls::administrator).orElse(Endpoint.PLAIN));
    }

    @Override
    public Write<?, ?> nextWrite() {
        return new Write<>(EtcdMessages.put(), nextPut());
    }

    /** A member answers a put once it has applied it. */
    @Override
    public void awaitAllCaughtUp() {
        Waiting.until(
                "all etcd members caught up",
                START_LIMIT,
                () -> ports.keySet().stream()
                        .allMatch(member ->
                                call(member, EtcdMessages.put(), nextPut()).isPresent()));
    }

    @Override
    public List<Long> pids() {
        return members.values().stream()
                .filter(OsProcess::isAlive)
                .map(OsProcess::pid)
                .toList();
    }

    private boolean leads(String member) {
        return call(member, EtcdMessages.status(), new byte[0])
                .filter(EtcdMessages::leads)
                .isPresent();
    }

    /** Empty if the member does not answer. */
    private Optional<byte[]> call(String member, MethodDescriptor<byte[], byte[]> method, byte[] request) {
        ManagedChannel channel = connect(portsOf(member).address());
        try {
            return Optional.of(ClientCalls.blockingUnaryCall(
                    channel, method, CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.SECONDS), request));
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        } finally {
            channel.shutdownNow();
        }
    }

    private static void createFolder(Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + folder, e);
        }
    }

    @Override
    public void close() {
        members.values().stream().filter(OsProcess::isAlive).forEach(OsProcess::kill);
        proxies.close();
    }
}
