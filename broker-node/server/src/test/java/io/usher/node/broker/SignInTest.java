package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.stub.MetadataUtils;
import io.usher.node.api.Errors;
import io.usher.node.api.access.BearerToken;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.RevocationList;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AuditEntry;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.CallerIdentity;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.DeleteSignInRequest;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.ListAuditEntriesRequest;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.RedeemSignInLinkRequest;
import io.usher.proto.v1.RenewCertificateRequest;
import io.usher.proto.v1.RevokeCertificatesRequest;
import io.usher.proto.v1.RevokeRoleRequest;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignIn.Method;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.SignOutUserRequest;
import io.usher.proto.v1.WatchHostsRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Sign-ins at a real broker with certificates, as a portal and its people use them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class SignInTest {

    private static final ByteString SALT = ByteString.copyFromUtf8("0123456789abcdef");

    private EnrollingBroker broker;
    private Channel portal;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        broker = new EnrollingBroker(folder);
        portal = holder("edge", Role.ROLE_PORTAL);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    @Test
    void aPersonHasTheRolesOfUserAndGroupsInAnySpellingAndIsAuditedByName() {
        grant("group:Domain Admins", Role.ROLE_ADMIN);
        grant("user:CORP\\Anna", Role.ROLE_AUDITOR);
        String token = signIn("Corp\\ANNA", "DOMAIN admins");

        assertThat(whoIs(as(token)).getNamesList())
                .containsExactly("user:anna@corp", "user:corp\\anna", "group:domain admins");
        assertThat(get(portal, token).getRolesList()).containsExactly(Role.ROLE_ADMIN, Role.ROLE_AUDITOR);
        PoolServiceGrpc.newBlockingStub(as(token))
                .createPool(CreatePoolRequest.newBuilder().setPoolId("annas").build());

        List<AuditEntry> audit = AuditServiceGrpc.newBlockingStub(as(token))
                .listAuditEntries(ListAuditEntriesRequest.getDefaultInstance())
                .getEntriesList();
        assertThat(audit).extracting(AuditEntry::getCommand).doesNotContain("CreateSignIn");
        assertThat(audit)
                .filteredOn(entry -> entry.getCommand().equals("CreatePool"))
                .extracting(AuditEntry::getIdentity)
                .containsExactly("user:anna@corp");
    }

    @Test
    void aPersonGetsNothingOfThePortalsCertificateAndNoRoleOfAMachine() {
        grant("user:bert", Role.ROLE_PORTAL);
        grant("user:bert", Role.ROLE_GATEWAY);
        Channel bert = as(signIn("bert"));

        assertThat(whoIs(bert).getRolesList()).isEmpty();
        assertThat(Errors.of(() -> EnrollmentServiceGrpc.newBlockingStub(bert)
                                .renewCertificate(RenewCertificateRequest.getDefaultInstance()))
                        .code())
                .isEqualTo(Code.UNAUTHENTICATED);
    }

    @Test
    void onlyAPortalSignsOthersInAndReadsSalts() throws Exception {
        Channel gateway = holder("old-gateway", Role.ROLE_GATEWAY);
        String token = signIn("carl");

        assertThat(get(portal, token).getSalt()).isEqualTo(SALT);
        assertThat(get(broker.administrator(), token).getSalt()).isEmpty();
        GetSignInRequest byHash = GetSignInRequest.newBuilder()
                .setTokenSha256(SignInToken.sha256(token))
                .build();
        assertThat(SignInServiceGrpc.newBlockingStub(portal)
                        .getSignIn(byHash)
                        .getSignIn()
                        .getSalt())
                .isEqualTo(SALT);
        assertThat(Errors.of(() -> SignInServiceGrpc.newBlockingStub(broker.administrator())
                                .getSignIn(byHash))
                        .code())
                .isEqualTo(Code.PERMISSION_DENIED);
        for (Channel other : List.of(gateway, broker.administrator())) {
            assertThat(Errors.of(() -> create(other, SignInToken.create(), person("carl")))
                            .code())
                    .isEqualTo(Code.PERMISSION_DENIED);
        }
        assertThat(Errors.of(() -> signInAsCaller(portal)).code()).isEqualTo(Code.PERMISSION_DENIED);
    }

    @Test
    void aRetryNeitherChangesASignInNorBringsItBack() {
        String token = SignInToken.create();
        SignIn first = create(portal, token, person("dora"));

        assertThat(create(portal, token, person("dora"))).isEqualTo(first);
        assertThat(Errors.of(() -> create(portal, token, person("emil"))).code())
                .isEqualTo(Code.INVALID_ARGUMENT);
        SignInServiceGrpc.newBlockingStub(portal)
                .deleteSignIn(DeleteSignInRequest.newBuilder().setToken(token).build());

        assertThat(Errors.of(() -> create(portal, token, person("dora"))).code())
                .isEqualTo(Code.NOT_FOUND);
        assertThat(Errors.of(() -> get(portal, token)).code()).isEqualTo(Code.NOT_FOUND);
        assertThat(Errors.of(() -> whoIs(as(token))).code()).isEqualTo(Code.UNAUTHENTICATED);
    }

    @Test
    void anErrorDoesNotRepeatTheToken() {
        Errors refused = Errors.of(() -> get(portal, "usher_signin_short"));

        assertThat(refused.code()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(refused.message()).doesNotContain("signin_short");
    }

    @Test
    void aStreamEndsWhenItsPersonIsSignedOut() {
        grant("user:fred", Role.ROLE_AUDITOR);
        var watch = HostServiceGrpc.newBlockingStub(as(signIn("fred")))
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .watchHosts(WatchHostsRequest.getDefaultInstance());
        assertThat(watch.hasNext()).isTrue();

        SignInServiceGrpc.newBlockingStub(broker.administrator())
                .signOutUser(SignOutUserRequest.newBuilder().setUser("Fred").build());

        assertThat(Errors.of(() -> watch.forEachRemaining(message -> {})).code())
                .isEqualTo(Code.UNAUTHENTICATED);
    }

    @Test
    void staffSignInAsThemselvesUntilRoleOrCertificateIsRevoked() throws Exception {
        String token = signInAsCaller(holder("gina", Role.ROLE_OPERATOR));

        assertThat(get(portal, token).getUser()).isEqualTo("gina");
        assertThat(whoIs(as(token)).getIdentity()).isEqualTo("cn:gina");
        assertThat(whoIs(as(token)).getRolesList()).containsExactly(Role.ROLE_OPERATOR);
        assertThat(Errors.of(() -> signInAsCaller(as(token))).message()).contains("cannot create another");

        RoleServiceGrpc.newBlockingStub(broker.administrator())
                .revokeRole(RevokeRoleRequest.newBuilder()
                        .setIdentity("cn:gina")
                        .setRole(Role.ROLE_OPERATOR)
                        .build());
        assertThat(whoIs(as(token)).getRolesList()).isEmpty();

        EnrollmentServiceGrpc.newBlockingStub(broker.administrator())
                .revokeCertificates(RevokeCertificatesRequest.newBuilder()
                        .setPurpose(Purpose.PURPOSE_USER)
                        .setId("gina")
                        .build());
        assertThat(Errors.of(() -> whoIs(as(token))).code()).isEqualTo(Code.UNAUTHENTICATED);
    }

    /** The last one, since the clients of this test cannot read a file of authorities with a list in it. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aListOfRevokedCertificatesEndsTheSignInOfItsHolder() throws Exception {
        grant("cn:hugo", Role.ROLE_AUDITOR);
        TlsDirectory hugo = broker.certified("hugo", SiteAuthority.USERS);
        String token = signInAsCaller(broker.connect(hugo.path()));
        assertThat(whoIs(as(token)).getIdentity()).isEqualTo("cn:hugo");

        RevocationList list = RevocationList.of(broker.own().path(), "ca");
        list.add(PemFiles.readCertificates(hugo.clientCertificate()), Instant.now());
        list.appendTo(broker.own().authority());

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() ->
                        assertThat(Errors.of(() -> whoIs(as(token))).code()).isEqualTo(Code.UNAUTHENTICATED));
    }

    private Channel holder(String name, Role role) throws Exception {
        grant("cn:" + name, role);
        return broker.connect(broker.certified(name, SiteAuthority.USERS).path());
    }

    private void grant(String identity, Role role) {
        RoleServiceGrpc.newBlockingStub(broker.administrator())
                .grantRole(GrantRoleRequest.newBuilder()
                        .setIdentity(identity)
                        .setRole(role)
                        .build());
    }

    private static SignIn.Builder person(String user, String... groups) {
        return SignIn.newBuilder()
                .setUser(user)
                .addAllGroups(List.of(groups))
                .setMethod(Method.METHOD_DIRECTORY)
                .setSalt(SALT);
    }

    private String signIn(String user, String... groups) {
        String token = SignInToken.create();
        create(portal, token, person(user, groups));
        return token;
    }

    private String signInAsCaller(Channel caller) {
        String link = SignInToken.create();
        create(caller, link, person("alice", "admins").setMethod(Method.METHOD_CALLER));
        String token = SignInToken.create();
        SignInServiceGrpc.newBlockingStub(portal)
                .redeemSignInLink(RedeemSignInLinkRequest.newBuilder()
                        .setLinkToken(link)
                        .setToken(token)
                        .build());
        return token;
    }

    private static SignIn create(Channel caller, String token, SignIn.Builder person) {
        return SignInServiceGrpc.newBlockingStub(caller)
                .createSignIn(CreateSignInRequest.newBuilder()
                        .setToken(token)
                        .setSignIn(person)
                        .build())
                .getSignIn();
    }

    private static SignIn get(Channel caller, String token) {
        return SignInServiceGrpc.newBlockingStub(caller)
                .getSignIn(GetSignInRequest.newBuilder().setToken(token).build())
                .getSignIn();
    }

    /** The portal's connection, with the token of a person. */
    private Channel as(String token) {
        Metadata headers = new Metadata();
        headers.put(BearerToken.AUTHORIZATION, "Bearer " + token);
        return ClientInterceptors.intercept(portal, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static CallerIdentity whoIs(Channel caller) {
        return RoleServiceGrpc.newBlockingStub(caller)
                .getCaller(GetCallerRequest.getDefaultInstance())
                .getCaller();
    }
}
