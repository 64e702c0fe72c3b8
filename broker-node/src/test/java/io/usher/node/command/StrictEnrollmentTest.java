package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.usher.node.api.Errors;
import io.usher.node.broker.EnrollingBroker;
import io.usher.node.enrollment.CertificateRenewal;
import io.usher.node.enrollment.EnrollmentClient;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.Authority;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.testing.Seeds;
import io.usher.proto.v1.CallerIdentity;
import io.usher.proto.v1.EnrollRequest;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.RenewCertificateRequest;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a join token and a certificate are good for. */
class StrictEnrollmentTest {

    @TempDir
    private static Path folder = Path.of("");

    private static EnrollingBroker broker;
    private static Map<String, String> administrator = Map.of();

    @BeforeAll
    static void start() throws Exception {
        broker = new EnrollingBroker(folder);
        TlsDirectory alice = broker.certified("alice", SiteAuthority.USERS);
        administrator = Map.of("HOME", folder.resolve("home").toString());
        usher("login " + broker.address() + " --ca " + alice.authority() + " --cert " + alice.clientCertificate()
                + " --key " + alice.clientKey());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static String usher(String command) {
        Run run = Run.in(administrator, (command + " --timeout 60s").split(" "));
        assertThat(run.err()).doesNotContain("error");
        return run.out();
    }

    private static JoinTokenText token(String arguments) {
        return JoinTokenText.parse(usher("token create " + arguments + " -o name"));
    }

    private static Path join(JoinTokenText token, String machine, String id) throws Exception {
        Path directory = folder.resolve(machine);
        new EnrollmentClient(token, directory)
                .join(new JoinRequest(id, List.of(), Optional.empty()), Duration.ofSeconds(30));
        return directory;
    }

    private static CallerIdentity caller(Path directory) throws Exception {
        return RoleServiceGrpc.newBlockingStub(broker.connect(directory))
                .getCaller(GetCallerRequest.getDefaultInstance())
                .getCaller();
    }

    private static boolean renew(Path directory) throws Exception {
        Instant end = PemFiles.readCertificates(new TlsDirectory(directory).clientCertificate())
                .get(0)
                .getNotAfter()
                .toInstant();
        return new CertificateRenewal(directory, List.of(broker.address()), Optional.of("bremen"))
                .renewIfDue(end.minus(Duration.ofDays(1)));
    }

    @Test
    void aNameInUseNeedsItsKeyOrTheCommandInTheError() throws Exception {
        JoinTokenText token = token("gateway");
        Path first = join(token, "first", "g1");

        assertThatThrownBy(() -> join(token, "reinstalled", "g1"))
                .hasMessageContaining("'usher certificate revoke gateway g1'");
        join(token, "first", "g1");

        usher("certificate revoke gateway g1 --yes");
        assertThat(caller(join(token, "reinstalled", "g1")).getNamesList()).contains("cn:g1");
        assertThat(Errors.of(() -> caller(first)).reason()).isEqualTo("UNAUTHENTICATED");
    }

    @Test
    void aRepeatedJoinIsNoFurtherUseUnlessItsCertificateWasRevoked() throws Exception {
        JoinTokenText once = token("gateway --uses 1");
        join(once, "g2", "g2");
        join(once, "g2", "g2");

        usher("certificate revoke gateway g2 --yes");

        assertThatThrownBy(() -> join(once, "g2", "g2")).hasMessageContaining("has reached its limit");
    }

    @Test
    void onlyTheKeyThatJoinedIsRenewed() throws Exception {
        Path own = join(token("gateway"), "g3", "g3");
        var stub = EnrollmentServiceGrpc.newBlockingStub(broker.connect(own));
        RenewCertificateRequest forOtherKey = RenewCertificateRequest.newBuilder()
                .setCertificateRequest(ByteString.copyFrom(CertificateRequest.of(Authority.newKeys())))
                .build();

        assertThat(Errors.of(() -> stub.renewCertificate(forOtherKey)).reason()).isEqualTo("KEY_NOT_ENROLLED");
        assertThat(renew(own)).isTrue();
    }

    @Test
    void aPersonLogsInOnTwoMachines() throws Exception {
        Path desk = join(token("user bob"), "desk", "");
        Path laptop = join(token("user bob"), "laptop", "");

        assertThat(renew(desk)).isTrue();
        assertThat(renew(laptop)).isTrue();
    }

    @Test
    void aMachineDoesNotGetTheRolesOfAPersonWithItsName() throws Exception {
        Path machine = join(token("gateway"), "machine", "carol");
        Path person = join(token("user carol --role admin"), "person", "");
        usher("role grant reporter cn:carol");
        // The broker's configuration makes cn:alice an administrator.
        Path namesake = broker.certified("alice", SiteAuthority.AGENTS).path();

        assertThat(caller(person).getRolesList()).containsExactly(Role.ROLE_ADMIN, Role.ROLE_REPORTER);
        assertThat(caller(machine).getRolesList()).isEmpty();
        assertThat(caller(namesake).getRolesList()).isEmpty();
    }

    @Test
    void aCertificateRequestIsParsedOnlyAfterTheTokenWasChecked() throws Exception {
        long seed = Seeds.first();
        byte[] noise = new byte[512];
        new Random(seed).nextBytes(noise);
        JoinTokenText token = token("gateway");
        EnrollRequest.Builder request = EnrollRequest.newBuilder()
                .setJoinToken(token.name())
                .setId("g4")
                .setCertificateRequest(ByteString.copyFrom(noise));
        var stub = EnrollmentServiceGrpc.newBlockingStub(broker.connectUnauthenticated());

        assertThat(Errors.of(() -> stub.enroll(request.build())).reason())
                .as("seed %d", seed)
                .isEqualTo("JOIN_TOKEN_WRONG");
        assertThat(Errors.of(() -> stub.enroll(request.setSecret(token.secret()).build()))
                        .reason())
                .as("seed %d", seed)
                .isEqualTo("INVALID_FIELD");
    }
}
