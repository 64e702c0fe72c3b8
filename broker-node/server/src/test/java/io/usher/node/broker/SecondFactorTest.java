package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.BaseEncoding;
import com.google.common.primitives.Bytes;
import com.google.common.util.concurrent.Futures;
import io.grpc.Channel;
import io.usher.client.ChannelSettings;
import io.usher.core.state.Limits;
import io.usher.node.api.Errors;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.factor.Totp;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.CallerIdentity;
import io.usher.proto.v1.CreateChallengeRequest;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.EnrollSecondFactorRequest;
import io.usher.proto.v1.FactorClient;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.GetSecondFactorOptionsRequest;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.RedeemSignInLinkRequest;
import io.usher.proto.v1.ResetSecondFactorsRequest;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateSecuritySettingsRequest;
import io.usher.proto.v1.VerifySecondFactorRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A real broker that requires a second factor, as portals, gateways and staff see it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class SecondFactorTest {

    private static final String REQUIRED = "SECOND_FACTOR_REQUIRED";
    /** What an assignment gets once it is admitted: the site has no resources. */
    private static final String ADMITTED = "RESOURCE_NOT_FOUND";

    private Path folder;
    private EnrollingBroker broker;
    private Channel portal;
    private SecondFactorServiceGrpc.SecondFactorServiceBlockingStub factors;
    private String earlier;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        broker = new EnrollingBroker(folder);
        for (Role role : List.of(Role.ROLE_PORTAL, Role.ROLE_GATEWAY)) {
            RoleServiceGrpc.newBlockingStub(broker.administrator())
                    .grantRole(GrantRoleRequest.newBuilder()
                            .setIdentity("cn:edge")
                            .setRole(role)
                            .build());
        }
        portal = broker.connect(broker.certified("edge", SiteAuthority.USERS).path());
        factors = SecondFactorServiceGrpc.newBlockingStub(portal);
        earlier = SignInToken.create();
        create(earlier, "early");
        require("10.0.0.0/8");
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    @Test
    void aSignInWithoutAFactorOpensNothing() {
        for (String token : List.of(earlier, waiting("early"))) {
            assertThat(Errors.of(() -> get(token)).reason()).isEqualTo("SIGN_IN_NOT_FOUND");
            assertThat(Errors.of(() -> whoIs(token)).reason()).isEqualTo("UNAUTHENTICATED");
            assertThat(assign(portal, "early", token, "192.0.2.1")).isEqualTo(REQUIRED);
        }
    }

    @Test
    void aGatewayGetsADesktopOnlyForTheUserOfACompleteSignIn() {
        String token = waiting("anna");
        enroll(token);

        assertThat(get(token).getUser()).isEqualTo("anna");
        assertThat(assign(portal, "ANNA", token, "192.0.2.1")).isEqualTo(ADMITTED);
        assertThat(assign(portal, "bert", token, "192.0.2.1")).isEqualTo(REQUIRED);
        assertThat(assign(portal, "anna", "", "192.0.2.1"))
                .as("a bare name, or an older portal")
                .isEqualTo(REQUIRED);
    }

    @Test
    void anExemptNetworkCountsOnlyWhileItIsListed() {
        String token = waiting("carl");
        assertThat(verify(client(token), "")).isFalse();
        assertThat(verify(client(token).setAddress("10.1.2.3"), "")).isTrue();
        assertThat(get(token).getUser()).isEqualTo("carl");
        assertThat(assign(portal, "carl", "", "10.1.2.3")).isEqualTo(ADMITTED);

        require("172.16.0.0/12");
        try {
            assertThat(Errors.of(() -> get(token)).reason()).isEqualTo("SIGN_IN_NOT_FOUND");
        } finally {
            require("10.0.0.0/8");
        }
    }

    @Test
    void anAdministratorsCertificateAndItsConsoleLinkCount() {
        String link = SignInToken.create();
        SignInServiceGrpc.newBlockingStub(broker.administrator())
                .createSignIn(CreateSignInRequest.newBuilder()
                        .setToken(link)
                        .setSignIn(SignIn.newBuilder().setMethod(SignIn.Method.METHOD_CALLER))
                        .build());
        String token = SignInToken.create();
        SignInServiceGrpc.newBlockingStub(portal)
                .redeemSignInLink(RedeemSignInLinkRequest.newBuilder()
                        .setLinkToken(link)
                        .setToken(token)
                        .build());

        assertThat(whoIs(token).getRolesList()).contains(Role.ROLE_ADMIN);
        assertThat(assign(broker.administrator(), "anna", "", "")).isEqualTo(ADMITTED);
    }

    @Test
    void oneCodeSentForManySignInsAtOnceCompletesOne() {
        String code = nextCode(enroll(waiting("dora")));
        var stub = SecondFactorServiceGrpc.newFutureStub(portal);

        var answers = Stream.generate(() -> waiting("dora")).limit(4).toList().stream()
                .map(token -> stub.verifySecondFactor(VerifySecondFactorRequest.newBuilder()
                        .setClient(client(token))
                        .setCode(code)
                        .build()))
                .toList();

        assertThat(answers)
                .filteredOn(answer ->
                        Objects.requireNonNull(Futures.getUnchecked(answer)).getAccepted())
                .hasSize(1);
    }

    @Test
    void aRetryGetsItsFirstAnswerAndWrongCodesLockAllSignIns() {
        byte[] secret = enroll(waiting("emil"));
        VerifySecondFactorRequest request = VerifySecondFactorRequest.newBuilder()
                .setClient(client(waiting("emil")))
                .setCode(nextCode(secret))
                .setRequestId("emil-1")
                .build();
        assertThat(factors.verifySecondFactor(request).getAccepted()).isTrue();
        assertThat(factors.verifySecondFactor(request).getAccepted()).isTrue();

        for (int i = 0; i < 5; i++) {
            assertThat(verify(client(waiting("emil")), request.getCode())).isFalse();
        }

        assertThat(Errors.of(() -> verify(client(waiting("emil")), "123456")).reason())
                .isEqualTo("SECOND_FACTOR_LOCKED");
    }

    @Test
    void guessesOfAPasswordHolderDoNotPushTheOwnerOut() {
        String token = waiting("gina");
        enroll(token);

        for (int i = 0; i < Limits.SIGN_INS_OF_USER; i++) {
            waiting("gina");
        }

        assertThat(get(token).getUser()).isEqualTo("gina");
    }

    @Test
    void noFileHasTheSecretAndCodesWorkOnlyWithTheSiteKey() throws IOException {
        byte[] secret = enroll(waiting("fred"));
        List<Path> files;
        try (Stream<Path> tree = Files.walk(folder)) {
            files = tree.filter(Files::isRegularFile).toList();
        }
        for (Path file : files) {
            assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(Totp.text(secret)))
                    .isFalse();
            assertThat(Bytes.indexOf(Files.readAllBytes(file), secret)).isNegative();
        }
        Path key = files.stream()
                .filter(file -> file.toString().contains(SiteKeyFiles.DIRECTORY))
                .findFirst()
                .orElseThrow();
        Path saved = Files.move(key, folder.resolve("saved"));
        String token = waiting("fred");

        Errors missing = Errors.of(() -> verify(client(token), nextCode(secret)));
        Files.move(saved, key);

        assertThat(missing.message()).contains("copy second-factor-keys/" + key.getFileName());
        assertThat(verify(client(token), nextCode(secret))).isTrue();
    }

    @Test
    void anExpiredPasswordIsChangedOnlyAfterTheFactorAndOpensNothingUntilThen() {
        var signIns = SignInServiceGrpc.newBlockingStub(portal);
        String expired = SignInToken.create();
        GetSignInRequest mayChange = GetSignInRequest.newBuilder()
                .setToken(expired)
                .setPasswordExpired(true)
                .build();
        assertThat(refusalOf(request(expired, "hugo").setPasswordExpired(true))).isEqualTo(REQUIRED);
        assertThat(Errors.of(() -> signIns.getSignIn(mayChange)).reason()).isEqualTo("SIGN_IN_NOT_FOUND");

        enroll(expired);

        assertThat(signIns.getSignIn(mayChange).getSignIn().getUser()).isEqualTo("hugo");
        assertThat(Errors.of(() -> whoIs(expired)).reason()).isEqualTo("UNAUTHENTICATED");
        assertThat(assign(portal, "hugo", expired, "192.0.2.1")).isEqualTo(REQUIRED);
        assertThat(refusalOf(afterChange(expired, "ida"))).as("another user").isEqualTo(REQUIRED);
        assertThat(signIns.createSignIn(afterChange(expired, "hugo").build()).hasSignIn())
                .isTrue();
        assertThat(refusalOf(afterChange(expired, "hugo"))).as("a second time").isEqualTo(REQUIRED);
    }

    @Test
    void anOperatorsLinkIsVoidForAUserWhoTurnsOutToBeStaff() throws Exception {
        var roles = RoleServiceGrpc.newBlockingStub(broker.administrator());
        roles.grantRole(GrantRoleRequest.newBuilder()
                .setIdentity("cn:olga")
                .setRole(Role.ROLE_OPERATOR)
                .build());
        roles.grantRole(GrantRoleRequest.newBuilder()
                .setIdentity("group:it")
                .setRole(Role.ROLE_ADMIN)
                .build());
        Channel operator =
                broker.connect(broker.certified("olga", SiteAuthority.USERS).path());

        assertThat(mayEnrollAfterReset(operator, "jana", "sales")).isTrue();
        assertThat(mayEnrollAfterReset(operator, "karl", "it")).isFalse();
        assertThat(mayEnrollAfterReset(broker.administrator(), "karl", "it")).isTrue();
    }

    private boolean mayEnrollAfterReset(Channel staff, String user, String group) {
        String link = "l".repeat(43);
        SecondFactorServiceGrpc.newBlockingStub(staff)
                .resetSecondFactors(ResetSecondFactorsRequest.newBuilder()
                        .setUser(user)
                        .setLinkSecret(link)
                        .build());
        CreateSignInRequest.Builder signIn = request(SignInToken.create(), user);
        signIn.getSignInBuilder().addGroups(group);
        assertThat(refusalOf(signIn)).isEqualTo(REQUIRED);
        return factors.getSecondFactorOptions(GetSecondFactorOptionsRequest.newBuilder()
                        .setClient(client(signIn.getToken()).setLinkSecret(link))
                        .build())
                .getMayEnroll();
    }

    private void require(String exempt) {
        SiteServiceGrpc.newBlockingStub(broker.administrator())
                .updateSecuritySettings(UpdateSecuritySettingsRequest.newBuilder()
                        .setSecuritySettings(SecuritySettings.newBuilder()
                                .setName("securitySettings")
                                .setSecondFactorRequired(true)
                                .addSecondFactorExemptNetworks(exempt))
                        .setConfirm(true)
                        .build());
    }

    private static CreateSignInRequest.Builder request(String token, String user) {
        return CreateSignInRequest.newBuilder()
                .setToken(token)
                .setSignIn(SignIn.newBuilder().setUser(user).setMethod(SignIn.Method.METHOD_DIRECTORY));
    }

    private static CreateSignInRequest.Builder afterChange(String expired, String user) {
        return request(SignInToken.create(), user).setPasswordChanged(true).setExpiredToken(expired);
    }

    private String refusalOf(CreateSignInRequest.Builder request) {
        return Errors.of(() -> SignInServiceGrpc.newBlockingStub(portal).createSignIn(request.build()))
                .reason();
    }

    private void create(String token, String user) {
        SignInServiceGrpc.newBlockingStub(portal)
                .createSignIn(request(token, user).build());
    }

    private String waiting(String user) {
        String token = SignInToken.create();
        assertThat(Errors.of(() -> create(token, user)).reason()).isEqualTo(REQUIRED);
        return token;
    }

    private byte[] enroll(String token) {
        byte[] secret = BaseEncoding.base32()
                .decode(factors.createChallenge(CreateChallengeRequest.newBuilder()
                                .setClient(client(token))
                                .setPurpose(CreateChallengeRequest.Purpose.PURPOSE_ENROLL_TOTP)
                                .build())
                        .getTotpSecret());
        EnrollSecondFactorRequest request = EnrollSecondFactorRequest.newBuilder()
                .setClient(client(token))
                .setCode(Totp.code(secret, Totp.step(Instant.now())))
                .build();
        assertThat(factors.enrollSecondFactor(request).getAccepted()).isTrue();
        return secret;
    }

    private static String nextCode(byte[] secret) {
        return Totp.code(secret, Totp.step(Instant.now()) + 1);
    }

    private static FactorClient.Builder client(String token) {
        return FactorClient.newBuilder().setToken(token).setAddress("192.0.2.1");
    }

    private boolean verify(FactorClient.Builder client, String code) {
        return factors.verifySecondFactor(VerifySecondFactorRequest.newBuilder()
                        .setClient(client)
                        .setCode(code)
                        .build())
                .getAccepted();
    }

    private SignIn get(String token) {
        return SignInServiceGrpc.newBlockingStub(portal)
                .getSignIn(GetSignInRequest.newBuilder().setToken(token).build())
                .getSignIn();
    }

    private CallerIdentity whoIs(String token) {
        return RoleServiceGrpc.newBlockingStub(portal)
                .withInterceptors(ChannelSettings.token(() -> token))
                .getCaller(GetCallerRequest.getDefaultInstance())
                .getCaller();
    }

    private static String assign(Channel caller, String user, String token, String address) {
        AssignSessionRequest request = AssignSessionRequest.newBuilder()
                .setUser(user)
                .setResource("resources/desktop")
                .setSignInToken(token)
                .setClientAddress(address)
                .build();
        return Errors.of(() -> SessionServiceGrpc.newBlockingStub(caller).assignSession(request))
                .reason();
    }
}
