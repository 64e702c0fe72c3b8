package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Grpc;
import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import io.grpc.stub.StreamObserver;
import io.usher.node.cli.ExitCode;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.proto.v1.BrokerEndpoint;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.CallerIdentity;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.GetCallerResponse;
import io.usher.proto.v1.ListEndpointsRequest;
import io.usher.proto.v1.ListEndpointsResponse;
import io.usher.proto.v1.RoleServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    private Path folder;

    private final Instant now = Instant.now();
    private final Authority authority = Authority.create("ours", now, DAY);
    private Server broker;

    @BeforeEach
    void serve() throws Exception {
        PemFiles.writeCertificate(
                folder.resolve("ca.crt"), authority.credentials().certificate());
        PemFiles.write(
                folder,
                "b1",
                authority.issue(new Holder("b1", List.of(), List.of("127.0.0.1")), Purpose.SERVER, now, DAY));
        PemFiles.write(
                folder, "alice", authority.issue(new Holder("alice", List.of(), List.of()), Purpose.CLIENT, now, DAY));
        broker = Grpc.newServerBuilderForPort(
                        0,
                        TlsServerCredentials.newBuilder()
                                .keyManager(
                                        folder.resolve("b1.crt").toFile(),
                                        folder.resolve("b1.key").toFile())
                                .trustManager(folder.resolve("ca.crt").toFile())
                                .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                                .build())
                .addService(new Callers())
                .addService(new Endpoints())
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        broker.shutdownNow();
    }

    @Test
    void laterCommandsNeedNoOptions() throws IOException {
        assertThat(login().out()).isEqualTo("signed in as cn:alice\n");

        assertThat(run("role", "whoami", "-o", "name").code()).isEqualTo(ExitCode.DONE);

        Path directory = folder.resolve("home/.config/usher/_");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwx------");
        assertThat(Files.readAllLines(directory.resolve("servers"))).containsExactly(address(), "b2.example:7400");
    }

    @Test
    void asksFirstWhoAnsweredLast() throws IOException {
        login();
        Files.write(servers(), List.of("127.0.0.1:1", address()));

        assertThat(run("role", "whoami").code()).isEqualTo(ExitCode.DONE);

        assertThat(Files.readAllLines(servers())).containsExactly(address(), "b2.example:7400", "127.0.0.1:1");
    }

    @Test
    void learnsOfNewBrokersFromTimeToTime() throws IOException {
        login();
        Files.write(servers(), List.of(address()));
        run("role", "whoami");
        assertThat(Files.readAllLines(servers())).containsExactly(address());

        Files.setLastModifiedTime(servers(), FileTime.from(Instant.EPOCH));
        run("role", "whoami");

        assertThat(Files.readAllLines(servers())).containsExactly(address(), "b2.example:7400");
    }

    private Path servers() {
        return folder.resolve("home/.config/usher/_/servers");
    }

    @Test
    void optionsForOtherBrokersWinOverTheLogin() {
        login();

        Run run = run("role", "whoami", "--server=127.0.0.1:1", "--timeout=5s");

        assertThat(run.code()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err()).contains("127.0.0.1:1").doesNotContain(address());
    }

    @Test
    void aLoginThatFailsLeavesTheOneBefore() {
        login();

        assertThat(run("login", "--server=127.0.0.1:1", "--timeout=5s").code()).isEqualTo(ExitCode.UNAVAILABLE);

        assertThat(run("role", "whoami").code()).isEqualTo(ExitCode.DONE);
    }

    @Test
    void saysThatAKeyIsNotThatOfTheCertificate() {
        login();

        Run run = run("role", "whoami", "--cert=" + folder.resolve("alice.crt"), "--key=" + folder.resolve("b1.key"));

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("cannot use the TLS files", "does not match the certificate");
    }

    @Test
    void logoutRemovesTheKey() throws IOException {
        login();

        assertThat(run("logout").code()).isEqualTo(ExitCode.DONE);

        try (Stream<Path> left = Files.walk(folder.resolve("home"))) {
            assertThat(left.filter(Files::isRegularFile)).isEmpty();
        }
        assertThat(run("logout").err()).contains("you are not signed in");
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 825})
    void anExpiredLoginSaysSinceWhenAndHowToLogIn(int lifetime) throws IOException {
        login();
        Instant end = now.minus(Duration.ofDays(3));
        Credentials old = authority.issue(
                new Holder("alice", List.of(), List.of()),
                Purpose.CLIENT,
                end.minus(Duration.ofDays(lifetime)),
                Duration.ofDays(lifetime));
        Files.write(servers(), List.of(address()));
        PemFiles.replace(servers().resolveSibling("client.crt"), PemFiles.text(old.certificate()));
        PemFiles.replace(servers().resolveSibling("client.key"), PemFiles.text(old.key()));

        Run run = run("role", "whoami");

        assertThat(run.code()).isEqualTo(ExitCode.NOT_PERMITTED);
        assertThat(run.err())
                .contains(
                        "your login expired on " + LocalDate.ofInstant(end, ZoneOffset.UTC),
                        "'usher login'",
                        "'usher token create user alice'");
        login();
        assertThat(run("role", "whoami").code()).isEqualTo(ExitCode.DONE);
    }

    @Test
    void noErrorRepeatsAPieceOfAToken() {
        String head = "usher_AQQGYnJlbWVuAQ4xMjcu";
        String secret = "c2VjcmV0_SGFsZg";
        for (List<String> typed : List.of(
                List.of("login", "\u201c" + head + secret + "\u201d"),
                List.of("login", head, secret),
                List.of("login", head, "-x" + secret),
                List.of("login", head.substring(2) + secret),
                List.of("host", "join", head, secret),
                List.of("host", "join", "--pool", head + secret, "office"),
                List.of("host", head + secret))) {
            Run run = run(typed.toArray(String[]::new));

            assertThat(run.code()).as("%s: %s", typed, run.err()).isEqualTo(ExitCode.USAGE);
            assertThat(run.err()).doesNotContain(secret);
        }
    }

    private Run login() {
        Run run = run(
                "login",
                "--server=" + address(),
                "--ca=" + folder.resolve("ca.crt"),
                "--cert=" + folder.resolve("alice.crt"),
                "--key=" + folder.resolve("alice.key"));
        assertThat(run.err()).isEmpty();
        return run;
    }

    private String address() {
        return "127.0.0.1:" + broker.getPort();
    }

    private Run run(String... arguments) {
        return Run.in(Map.of("HOME", folder.resolve("home").toString(), "PATH", System.getenv("PATH")), arguments);
    }

    private static final class Callers extends RoleServiceGrpc.RoleServiceImplBase {
        @Override
        public void getCaller(GetCallerRequest request, StreamObserver<GetCallerResponse> observer) {
            observer.onNext(GetCallerResponse.newBuilder()
                    .setCaller(CallerIdentity.newBuilder().setIdentity("cn:alice"))
                    .build());
            observer.onCompleted();
        }
    }

    private static final class Endpoints extends BrokerServiceGrpc.BrokerServiceImplBase {
        @Override
        public void listEndpoints(ListEndpointsRequest request, StreamObserver<ListEndpointsResponse> observer) {
            observer.onNext(ListEndpointsResponse.newBuilder()
                    .addEndpoints(BrokerEndpoint.newBuilder().setApiAddress("b2.example:7400"))
                    .build());
            observer.onCompleted();
        }
    }
}
