package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.usher.node.api.Errors;
import io.usher.node.broker.EnrollingBroker;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.SavedLogin;
import io.usher.node.command.Run;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.enrollment.EnrollmentClient;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.Gateway;
import io.usher.proto.v1.GatewayServiceGrpc;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.RegisterGatewayRequest;
import io.usher.proto.v1.RemoveGatewayRequest;
import io.usher.proto.v1.RevokeLoginRequest;
import io.usher.proto.v1.RoleServiceGrpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of machines that were removed or have left, and what a key may end by itself. */
class EndedKeysTest {

    @TempDir
    private static Path folder = Path.of("");

    private static EnrollingBroker broker;

    @BeforeAll
    static void start() throws Exception {
        broker = new EnrollingBroker(folder);
        TlsDirectory alice = broker.certified("alice", SiteAuthority.USERS);
        usher("login " + broker.address() + " --ca " + alice.authority() + " --cert " + alice.clientCertificate()
                + " --key " + alice.clientKey());
        usher("role grant gateway ou:gateways");
        usher("pool create office");
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static Run usher(String command) {
        Run run = Run.in(Map.of("HOME", folder.resolve("home").toString()), (command + " --timeout 60s").split(" "));
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        return run;
    }

    private static ManagedChannel join(String purpose, String id, Path keys) throws Exception {
        JoinTokenText token = JoinTokenText.parse(
                usher("token create " + purpose + " -o name").out());
        new EnrollmentClient(token, keys).join(new JoinRequest(id, List.of(), Optional.empty()), Duration.ofMinutes(1));
        return broker.connect(keys);
    }

    private static ManagedChannel stoppedGateway(String id, Path keys) throws Exception {
        ManagedChannel gateway = join("gateway", id, keys);
        var _ = GatewayServiceGrpc.newBlockingStub(gateway)
                .registerGateway(RegisterGatewayRequest.newBuilder()
                        .setGateway(Gateway.newBuilder().setVersion("1"))
                        .setStopping(true)
                        .build());
        return gateway;
    }

    private static String identity(ManagedChannel channel) {
        return RoleServiceGrpc.newBlockingStub(channel)
                .getCaller(GetCallerRequest.getDefaultInstance())
                .getCaller()
                .getIdentity();
    }

    private static String refusal(ManagedChannel channel) {
        return Errors.of(() -> identity(channel)).message();
    }

    @Test
    void aRemovedHostIsToldToJoinWithAToken() throws Exception {
        ManagedChannel host = join("host --pool office", "h1", folder.resolve("h1"));

        Run tried = usher("host remove h1 --dry-run");
        assertThat(tried.out() + tried.err()).contains("until they join with a token: h1");
        usher("host remove h1 --yes");

        assertThat(refusal(host)).contains("has been revoked", "'usher host join' with a new token");
        assertThat(identity(join("host --pool office", "h1", folder.resolve("h1-again"))))
                .isEqualTo("cn:h1");
    }

    @Test
    void aRemovedGatewayIsToldToJoinWithAToken() throws Exception {
        ManagedChannel gateway = stoppedGateway("g1", folder.resolve("g1"));

        usher("gateway remove g1 --yes");

        assertThat(refusal(gateway)).contains("has been revoked", "'usher gateway join' with a new token");
        assertThat(identity(join("gateway", "g1", folder.resolve("g1-again")))).isEqualTo("cn:g1");
    }

    @Test
    void aGatewayThatLeavesIsRemovedAndRevoked(@TempDir Path root) throws Exception {
        try (SampleMachine machine = new SampleMachine(root)) {
            Path keys = machine.folders().certificates(Service.GATEWAY);
            ManagedChannel gateway = stoppedGateway("g2", keys);
            machine.unit("usher-gateway.service");
            machine.file(
                    "etc/usher/gateway.yaml",
                    "brokers: ['%s']\ntls: {directory: %s}\nports: ['127.0.0.1:3389=desk']\n"
                            .formatted(broker.address(), keys));

            Run left = Run.in(
                    Map.of("PATH", root.resolve("programs").toString()),
                    ("gateway leave --yes --root " + root).split(" "));

            assertThat(left.out())
                    .as(left.err())
                    .contains("no longer a gateway")
                    .doesNotContain("to do");
            assertThat(refusal(gateway)).contains("has been revoked");
            assertThat(usher("gateway list -o name").out()).doesNotContain("g2");
        }
    }

    @Test
    void aGatewayRemovesNoOtherAndHasNoLoginToRevoke() throws Exception {
        ManagedChannel other = stoppedGateway("g3", folder.resolve("g3"));
        ManagedChannel gateway = stoppedGateway("g4", folder.resolve("g4"));

        assertThat(Errors.of(() -> GatewayServiceGrpc.newBlockingStub(gateway)
                                .removeGateway(RemoveGatewayRequest.newBuilder()
                                        .setName("gateways/g3")
                                        .build()))
                        .message())
                .contains("can remove only itself");
        assertThat(Errors.of(() -> EnrollmentServiceGrpc.newBlockingStub(gateway)
                                .revokeLogin(RevokeLoginRequest.getDefaultInstance()))
                        .reason())
                .isEqualTo("PERMISSION_DENIED");
        assertThat(identity(other)).isEqualTo("cn:g3");
    }

    @Test
    void aLogoutWithoutTheSiteDeletesTheKeyAndSaysWhatRemains(@TempDir Path home) throws Exception {
        Map<String, String> carol = Map.of("HOME", home.toString());
        try (EnrollingBroker gone = new EnrollingBroker(home)) {
            TlsDirectory keys = gone.certified("carol", SiteAuthority.USERS);
            Path login = home.resolve(".config/usher/bremen");
            Files.createDirectories(login.getParent());
            Files.move(keys.path(), login);
            new SavedLogin(List.of(gone.address()), login).use();
        }

        Run run = Run.in(carol, "logout");

        assertThat(run.code()).isEqualTo(ExitCode.PARTLY_DONE);
        assertThat(run.err())
                .contains("was not revoked", "no broker could be reached", "'usher certificate revoke user carol'");
        assertThat(home.resolve(".config/usher")).isEmptyDirectory();
    }
}
