package io.usher.node.wire.direct;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.usher.node.config.Address;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.RevocationList;
import io.usher.node.tls.ReloadedTls;
import io.usher.proto.v1.ListPoolsRequest;
import io.usher.proto.v1.ListPoolsResponse;
import io.usher.proto.v1.PoolServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The OpenSSL of this machine against a real server of gRPC, which demands a certificate. */
class OpensslTunnelsTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final String HERE = "127.0.0.1";
    private static final String LEFT_TO_GRPC = "left to gRPC";

    @TempDir
    private Path folder;

    private final Instant now = Instant.now();
    private final Authority ours = Authority.create("ours", now.minus(DAY.multipliedBy(5)), DAY.multipliedBy(10));
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final List<Server> servers = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();

    @BeforeEach
    void signIn() throws IOException {
        PemFiles.write(folder, "ca", ours.credentials());
        signInWith(ours);
    }

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        servers.forEach(Server::shutdownNow);
    }

    @ParameterizedTest
    @ValueSource(strings = {HERE, "localhost"})
    void reachesABrokerUnderANameOfItsCertificate(String name) throws IOException {
        assertThat(echo(to(name, ours.issue(broker(name), Purpose.SERVER, now, DAY)), "hello", 1))
                .isEqualTo("hello");
    }

    @Test
    void carriesManyCallsAndLargeAnswers() throws IOException {
        ManagedChannel channel = toOurBroker();
        String text = "0123456789".repeat(1500);

        for (int times : new int[] {0, 1, 2, 300, 1, 1, 1}) {
            assertThat(echo(channel, text, times)).isEqualTo(text.repeat(times));
        }
    }

    /** At a terminal s_client would quit, and change its keys. */
    @ParameterizedTest
    @ValueSource(strings = {"Q", "K"})
    void takesNoRequestForACommandOfItsOwn(String letter) throws IOException {
        String text = letter.repeat(16_000);

        assertThat(echo(toOurBroker(), text, 1)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.2", "127.0.0.1, localhost", "localhost, b1.example"})
    void tellsNothingToABrokerWithAnotherName(String called, String certified) throws IOException {
        assertTellsNothing(to(called, ours.issue(broker(certified), Purpose.SERVER, now, DAY)));
    }

    @Test
    void tellsNothingToABrokerOfAnotherAuthorityOfTheSameName() throws IOException {
        assertTellsNothing(to(HERE, Authority.create("ours", now, DAY).issue(broker(HERE), Purpose.SERVER, now, DAY)));
    }

    @Test
    void tellsNothingToABrokerWhoseCertificateHasEnded() throws IOException {
        assertTellsNothing(to(HERE, ours.issue(broker(HERE), Purpose.SERVER, now.minus(DAY.multipliedBy(2)), DAY)));
    }

    @Test
    void tellsNothingToAHostThatPosesAsABroker() throws IOException {
        assertTellsNothing(to(HERE, ours.issue(broker(HERE), Purpose.CLIENT, now, DAY)));
    }

    /** In TLS 1.3 the refusal comes after the handshake: a request that had left would have an unknown outcome. */
    @Test
    void leavesItToGrpcToSayThatTheBrokerRefusesTheCaller() throws IOException {
        signInWith(Authority.create("theirs", now, DAY));

        assertTellsNothing(toOurBroker());
    }

    @Test
    void leavesNoProcessBehind() throws IOException {
        ManagedChannel channel = toOurBroker();
        echo(channel, "hello", 1);
        assertThat(processes()).hasSize(1);

        channel.shutdownNow();

        assertThat(processes()).isEmpty();
    }

    @Test
    void endsWithItsInputAsWhenTheCommandIsKilled() throws Exception {
        Address broker = new Address(HERE, serve(ours.issue(broker(HERE), Purpose.SERVER, now, DAY)));
        try (Transport tunnel = find(System.getenv()).orElseThrow().create(broker)) {
            ProcessHandle process = processes().get(0);

            tunnel.output().close();

            assertThat(process.onExit()).succeedsWithin(Duration.ofSeconds(30));
        }
    }

    @Test
    void isNotUsedWhereCertificatesAreRevoked() throws IOException {
        RevocationList list = RevocationList.of(folder, "ca");
        list.add(List.of(ours.issue(broker(HERE), Purpose.SERVER, now, DAY).certificate()), now);
        list.appendTo(folder.resolve("ca.crt"));

        assertThat(find(System.getenv())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ENCRYPTED ", "EC "})
    void isUsedOnlyWithAKeyInTheUsualFormat(String kind) throws IOException {
        Path key = folder.resolve("alice.key");
        Files.writeString(key, Files.readString(key, US_ASCII).replace("PRIVATE KEY", kind + "PRIVATE KEY"));

        assertThat(find(System.getenv()).isPresent()).isEqualTo(kind.isEmpty());
    }

    @Test
    void runsNoProgramThatIsFoundFromTheCurrentDirectory() throws IOException {
        assertThat(Files.createFile(folder.resolve("openssl")).toFile().setExecutable(true))
                .isTrue();
        Path relative = Path.of("").toAbsolutePath().relativize(folder);

        assertThat(find(Map.of("PATH", folder.toString()))).isPresent();
        assertThat(find(Map.of("PATH", relative.toString()))).isEmpty();
    }

    private void assertTellsNothing(ManagedChannel channel) {
        assertThatThrownBy(() -> echo(channel, "secret", 1)).hasMessage(LEFT_TO_GRPC);
        assertThat(received).isEmpty();
    }

    private List<ProcessHandle> processes() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains(folder.getFileName() + "/ca.crt"))
                .toList();
    }

    private void signInWith(Authority issuer) throws IOException {
        Credentials alice = issuer.issue(new Holder("alice", List.of(), List.of()), Purpose.CLIENT, now, DAY);
        Files.deleteIfExists(folder.resolve("alice.key"));
        PemFiles.writeKey(folder.resolve("alice.key"), alice.key());
        PemFiles.replace(
                folder.resolve("alice.crt"),
                PemFiles.text(alice.certificate(), issuer.credentials().certificate()));
    }

    private static Holder broker(String address) {
        return new Holder("b1", List.of(), List.of(address));
    }

    private Optional<OpensslTunnels> find(Map<String, String> environment) {
        return OpensslTunnels.find(
                environment,
                folder.resolve("ca.crt"),
                Optional.of(folder.resolve("alice.crt")),
                Optional.of(folder.resolve("alice.key")));
    }

    private ManagedChannel toOurBroker() throws IOException {
        return to(HERE, ours.issue(broker(HERE), Purpose.SERVER, now, DAY));
    }

    private ManagedChannel to(String name, Credentials shown) throws IOException {
        OpensslTunnels tunnels = find(System.getenv()).orElseThrow(() -> new AssertionError("install openssl"));
        ManagedChannel channel = new DirectChannel(new Address(name, serve(shown)), tunnels, List.of(), () -> {
            throw new IllegalStateException(LEFT_TO_GRPC);
        });
        channels.add(channel);
        return channel;
    }

    private static String echo(ManagedChannel channel, String text, int times) {
        return PoolServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(50, TimeUnit.SECONDS)
                .listPools(ListPoolsRequest.newBuilder()
                        .setPageToken(text)
                        .setPageSize(times)
                        .build())
                .getNextPageToken();
    }

    private int serve(Credentials shown) throws IOException {
        PemFiles.write(folder, "b1", shown);
        var credentials = TlsServerCredentials.newBuilder()
                .keyManager(ReloadedTls.key(folder.resolve("b1.crt"), folder.resolve("b1.key")))
                .trustManager(ReloadedTls.trust(folder.resolve("ca.crt")))
                .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                .build();
        Server server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), credentials)
                .addService(new PoolServiceGrpc.PoolServiceImplBase() {
                    @Override
                    public void listPools(ListPoolsRequest request, StreamObserver<ListPoolsResponse> answer) {
                        received.add(request.getPageToken());
                        answer.onNext(ListPoolsResponse.newBuilder()
                                .setNextPageToken(request.getPageToken().repeat(request.getPageSize()))
                                .build());
                        answer.onCompleted();
                    }
                })
                .build()
                .start();
        servers.add(server);
        return server.getPort();
    }
}
