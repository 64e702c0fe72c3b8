package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.usher.node.api.Errors;
import io.usher.node.broker.EnrollingBroker;
import io.usher.node.broker.LoneBroker;
import io.usher.node.enrollment.CertificateRenewal;
import io.usher.node.enrollment.EnrollmentClient;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.EnrollmentClient.Joined;
import io.usher.node.enrollment.EnrollmentException;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.Renewal;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.tls.ReloadedTls;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.CreateJoinTokenRequest;
import io.usher.proto.v1.CreateJoinTokenResponse;
import io.usher.proto.v1.EnrollRequest;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.JoinToken;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.ListBrokersRequest;
import io.usher.proto.v1.ListJoinTokensRequest;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.RevokeCertificatesRequest;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.SaveBackupRequest;
import io.usher.proto.v1.SaveBackupResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Machines and people join a real broker with a token, and what is secret stays where it was made. */
class EnrollmentTest {

    private static final ByteString SECRET = ByteString.copyFromUtf8("sixteen random bytes, or so");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private static Path folder = Path.of("");

    private static EnrollingBroker broker;

    @BeforeAll
    static void start() throws Exception {
        broker = new EnrollingBroker(folder);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static JoinTokenText token(JoinToken.Builder token) {
        CreateJoinTokenResponse created = EnrollmentServiceGrpc.newBlockingStub(broker.administrator())
                .createJoinToken(CreateJoinTokenRequest.newBuilder()
                        .setJoinToken(token)
                        .setSecretSha256(ByteString.copyFrom(
                                Hashing.sha256().hashBytes(SECRET.toByteArray()).asBytes()))
                        .build());
        return new JoinTokenText(
                token.getPurpose(),
                created.getSite(),
                List.of(broker.address()),
                created.getAuthoritySha256(),
                created.getJoinToken().getName(),
                SECRET);
    }

    private static Joined join(JoinTokenText token, Path directory, JoinRequest joinRequest) throws Exception {
        return new EnrollmentClient(JoinTokenText.parse(token.text()), directory).join(joinRequest, LIMIT);
    }

    private static JoinRequest named(String id) {
        return new JoinRequest(id, List.of(), Optional.empty());
    }

    private static String identity(Path directory) throws Exception {
        return RoleServiceGrpc.newBlockingStub(broker.connect(directory))
                .getCaller(GetCallerRequest.getDefaultInstance())
                .getCaller()
                .getNamesList()
                .toString();
    }

    @Test
    void aHostJoinsThePoolThatItNamesAndThePoolComesIntoBeing() throws Exception {
        Path directory = folder.resolve("h1");
        Joined joined = join(
                token(JoinToken.newBuilder().setPurpose(Purpose.PURPOSE_HOST)),
                directory,
                new JoinRequest("h1", List.of(), Optional.of("office")));

        assertThat(joined.site()).isEqualTo("bremen");
        assertThat(joined.brokers()).containsExactly(broker.address());
        assertThat(joined.pool()).contains("office");
        assertThat(identity(directory)).isEqualTo("[cn:h1, ou:agents]");
        assertThat(PoolServiceGrpc.newBlockingStub(broker.administrator())
                        .getPool(GetPoolRequest.newBuilder()
                                .setName("pools/office")
                                .build())
                        .hasPool())
                .isTrue();
    }

    @Test
    void aPersonJoinsOnceWithTheNameAndTheGroupsOfTheToken() throws Exception {
        JoinTokenText token = token(JoinToken.newBuilder()
                .setPurpose(Purpose.PURPOSE_USER)
                .setUser("bob")
                .addGroups("staff"));
        join(token, folder.resolve("bob"), named(""));

        assertThat(identity(folder.resolve("bob"))).contains("cn:bob", "ou:users", "ou:staff");
        assertThatThrownBy(() -> join(token, folder.resolve("other"), named("")))
                .isInstanceOf(EnrollmentException.class)
                .hasMessageContaining("has reached its limit of");
        assertThat(EnrollmentServiceGrpc.newBlockingStub(broker.administrator())
                        .listJoinTokens(ListJoinTokensRequest.getDefaultInstance())
                        .getJoinTokensList())
                .filteredOn(listed -> listed.getName().equals(token.name()))
                .singleElement()
                .satisfies(listed -> assertThat(listed.getJoinedList()).containsExactly("bob"));
    }

    @Test
    void aPersonSignsInWithATokenAndNeedsNoOptionsAfterwards() {
        Map<String, String> home = Map.of("HOME", folder.resolve("home").toString());
        JoinTokenText token =
                token(JoinToken.newBuilder().setPurpose(Purpose.PURPOSE_USER).setUser("carol"));

        Run login = Run.in(home, "login", token.text());

        assertThat(login.out() + login.err()).isEqualTo("signed in to site bremen\n");
        assertThat(Run.in(home, "role", "whoami").out()).contains("cn:carol");
        assertThat(Run.in(home, "login", token.text()).err()).contains("ask an administrator for a new token");
        assertThat(Run.in(home, "role", "whoami").out()).contains("cn:carol");
        assertThat(Run.in(home, "login", token.text().substring(0, 40)).err()).contains("mistyped or incomplete");
    }

    @Test
    void aMachineThatJoinsAgainKeepsItsKey() throws Exception {
        JoinTokenText token = token(JoinToken.newBuilder().setPurpose(Purpose.PURPOSE_GATEWAY));
        TlsDirectory files = new TlsDirectory(folder.resolve("gw"));
        join(token, files.path(), named("gw"));
        String key = Files.readString(files.clientKey());
        String certificate = Files.readString(files.clientCertificate());

        join(token, files.path(), named("gw"));
        assertThat(Files.readString(files.clientKey())).isEqualTo(key);
        assertThat(Files.readString(files.clientCertificate())).isNotEqualTo(certificate);
        assertThat(identity(files.path())).isEqualTo("[cn:gw, ou:portals, ou:gateways]");
    }

    @Test
    void aGatewayIsNoPortalIfItsTokenOrItselfSaysSo() throws Exception {
        JoinToken.Builder token = JoinToken.newBuilder().setPurpose(Purpose.PURPOSE_GATEWAY);

        join(token(token), folder.resolve("rdp-1"), new JoinRequest("rdp-1", List.of(), Optional.empty(), true));
        join(token(token.setNoPortal(true)), folder.resolve("rdp-2"), named("rdp-2"));

        assertThat(identity(folder.resolve("rdp-1"))).isEqualTo("[cn:rdp-1, ou:gateways]");
        assertThat(identity(folder.resolve("rdp-2"))).isEqualTo("[cn:rdp-2, ou:gateways]");
    }

    /** A role may be granted to a common name alone: a host named like an administrator would be one. */
    @Test
    void aMachineDoesNotGetTheNameOfSomebodyWithARole() throws Exception {
        JoinTokenText token = token(JoinToken.newBuilder().setPurpose(Purpose.PURPOSE_HOST));
        RoleServiceGrpc.newBlockingStub(broker.administrator())
                .grantRole(GrantRoleRequest.newBuilder()
                        .setRole(Role.ROLE_OPERATOR)
                        .setIdentity("cn:carol")
                        .build());

        for (String taken : List.of("alice", "carol")) {
            assertThatThrownBy(() -> join(
                            token, folder.resolve("taken"), new JoinRequest(taken, List.of(), Optional.of("office"))))
                    .hasMessageContaining("id: must be another name");
        }
    }

    @Test
    void aCertificateIsRenewedInTheLastThirdOfItsTimeForTheSameKeyAndName() throws Exception {
        TlsDirectory files = broker.certified("h9", SiteAuthority.AGENTS);
        String key = Files.readString(files.clientKey());
        String before = Files.readString(files.clientCertificate());
        CertificateRenewal renewal =
                new CertificateRenewal(files.path(), List.of(broker.address()), Optional.of("bremen"));

        assertThat(renewal.renewIfDue(Instant.now().plus(Duration.ofDays(59)))).isFalse();
        assertThat(renewal.renewIfDue(Instant.now().plus(Duration.ofDays(61)))).isTrue();
        assertThat(Files.readString(files.clientCertificate())).isNotEqualTo(before);
        assertThat(Files.readString(files.clientKey())).isEqualTo(key);
        assertThat(identity(files.path())).isEqualTo("[cn:h9, ou:agents]");
    }

    @Test
    void aStolenCertificateIsRefusedByTheNameOfItsHolderWhoCanJoinAgain() throws Exception {
        JoinTokenText token = token(JoinToken.newBuilder().setPurpose(Purpose.PURPOSE_GATEWAY));
        join(token, folder.resolve("stolen"), named("gw7"));
        assertThat(identity(folder.resolve("stolen"))).contains("cn:gw7");
        EnrollmentServiceGrpc.newBlockingStub(broker.administrator())
                .revokeCertificates(RevokeCertificatesRequest.newBuilder()
                        .setPurpose(Purpose.PURPOSE_GATEWAY)
                        .setId("gw7")
                        .build());

        assertThat(Errors.of(() -> identity(folder.resolve("stolen"))).reason()).isEqualTo("UNAUTHENTICATED");
        // Certificates have no fractions of seconds: one of the same second counts as revoked, too.
        await().ignoreExceptions().until(() -> {
            join(token, folder.resolve("anew"), named("gw7"));
            return identity(folder.resolve("anew")).contains("cn:gw7");
        });
    }

    /** A broker signs for itself, also when it has another address. */
    @Test
    void theCertificatesOfABrokerAreRenewedWithItsAddresses() throws Exception {
        TlsDirectory directory = new TlsDirectory(folder.resolve("renewed"));
        SiteAuthority.found(directory, "bremen", "b7", List.of("127.0.0.1"), Instant.now());
        SiteAuthority authority = SiteAuthority.in(directory).orElseThrow();
        Instant later = Instant.now().plus(Duration.ofDays(61));

        assertThat(Renewal.renewBroker(directory, authority, List.of("127.0.0.1"), Instant.now()))
                .isFalse();
        assertThat(Renewal.renewBroker(directory, authority, List.of("b7.example"), Instant.now()))
                .isTrue();
        assertThat(Renewal.renewBroker(directory, authority, List.of("b7.example", "127.0.0.1"), Instant.now()))
                .isFalse();
        assertThat(Renewal.renewBroker(directory, authority, List.of("127.0.0.1"), later))
                .isTrue();
        ReloadedTls.requireUsable(directory.apiCertificate(), directory.apiKey());
        ReloadedTls.requireUsable(directory.peerCertificate(), directory.peerKey());
    }

    @Test
    void whoHasNoCertificateMayDoNothingButJoin() throws Exception {
        Errors denied = Errors.of(() -> BrokerServiceGrpc.newBlockingStub(broker.connectUnauthenticated())
                .listBrokers(ListBrokersRequest.getDefaultInstance()));

        assertThat(denied.reason()).isEqualTo("UNAUTHENTICATED");
    }

    @Test
    void wrongSecretsAreRefusedAtOnceAndAfterSomeTheAddressHasToWait() throws Exception {
        JoinTokenText token = token(JoinToken.newBuilder().setPurpose(Purpose.PURPOSE_GATEWAY));
        EnrollRequest wrong = EnrollRequest.newBuilder()
                .setJoinToken(token.name())
                .setSecret(ByteString.copyFromUtf8("guessed"))
                .setId("gw")
                .setCertificateRequest(
                        ByteString.copyFrom(CertificateRequest.of(OwnKeys.in(folder.resolve("guess.key")))))
                .build();
        // A broker of its own: the others come from the same address.
        try (EnrollingBroker other = new EnrollingBroker(Files.createDirectory(folder.resolve("guarded")))) {
            var stub = EnrollmentServiceGrpc.newBlockingStub(other.connectUnauthenticated());
            assertThat(Errors.of(() -> stub.enroll(wrong)).reason()).isEqualTo("JOIN_TOKEN_WRONG");
            List<String> reasons = Stream.generate(
                            () -> Errors.of(() -> stub.enroll(wrong)).reason())
                    .limit(30)
                    .toList();
            assertThat(reasons).contains("JOIN_TOKEN_WRONG").endsWith("TOO_MANY_ATTEMPTS");
        }
    }

    @Test
    void aBrokerOfAnotherSiteIsNotTrusted() throws Exception {
        JoinTokenText token = token(JoinToken.newBuilder().setPurpose(Purpose.PURPOSE_GATEWAY));
        JoinTokenText elsewhere = new JoinTokenText(
                token.purpose(),
                token.site(),
                token.brokers(),
                ByteString.copyFrom(new byte[32]),
                token.name(),
                token.secret());

        assertThatThrownBy(() -> join(elsewhere, folder.resolve("lost"), named("gw")))
                .isInstanceOf(EnrollmentException.class)
                .hasMessageContaining("does not belong to the site of the join token")
                .hasMessageNotContaining("no broker of site");
    }

    @Test
    void aSiteWithCertificatesFromElsewhereSaysWhatToDo() throws Exception {
        try (LoneBroker other = LoneBroker.startServing(Files.createDirectory(folder.resolve("elsewhere")))) {
            var stub = EnrollmentServiceGrpc.newBlockingStub(other.api());
            Errors refused = Errors.of(() -> stub.createJoinToken(CreateJoinTokenRequest.getDefaultInstance()));

            assertThat(refused.reason()).isEqualTo("ENROLLMENT_NOT_SERVED");
            assertThat(refused.message()).contains("set tls.directory on every broker");
            assertThat(Errors.of(() -> stub.enroll(EnrollRequest.getDefaultInstance()))
                            .reason())
                    .isEqualTo("ENROLLMENT_NOT_SERVED");
        }
    }

    /** In every file of the broker, its log included, and in a backup, which has the form of a snapshot. */
    @Test
    void neitherKeysNorSecretsAreInTheStoreOfTheBroker() throws Exception {
        JoinTokenText token = token(JoinToken.newBuilder().setPurpose(Purpose.PURPOSE_GATEWAY));
        join(token, folder.resolve("gw"), named("gw"));
        join(token, folder.resolve("gw"), named("gw"));
        List<String> secrets = List.of(
                SECRET.toStringUtf8(),
                HexFormat.of().formatHex(SECRET.toByteArray()),
                bodyOf(broker.own().authorityKey()),
                bodyOf(broker.own().brokersAuthorityKey()),
                bodyOf(new TlsDirectory(folder.resolve("gw")).clientKey()));
        Path backup = folder.resolve("b1/backup");
        try (OutputStream out = Files.newOutputStream(backup)) {
            Iterator<SaveBackupResponse> parts = BackupServiceGrpc.newBlockingStub(broker.administrator())
                    .saveBackup(SaveBackupRequest.getDefaultInstance());
            while (parts.hasNext()) {
                parts.next().getStretch().getData().writeTo(out);
            }
        }
        List<Path> store = filesBelow(folder.resolve("b1"));

        String hash = Hashing.sha256().hashBytes(SECRET.toByteArray()).toString();

        assertThat(store.stream().filter(file -> text(file).contains(hash)))
                .as("log and backup have the hash, so this looks at the right files")
                .contains(backup)
                .hasSizeGreaterThan(1);
        assertThat(store).allSatisfy(file -> assertThat(secrets).noneMatch(text(file)::contains));
    }

    private static List<Path> filesBelow(Path directory) throws Exception {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** The first line of Base64, which every copy of the key would have in common. */
    private static String bodyOf(Path key) throws Exception {
        return Files.readAllLines(key).get(2);
    }
}
