package io.usher.node.api.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.command.UpdateSignIn;
import io.usher.core.model.security.SecuritySettings;
import io.usher.node.api.Errors;
import io.usher.node.api.access.BearerToken;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.ConfirmSignInRequest;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.GetSignInResponse;
import io.usher.proto.v1.ListSignInsRequest;
import io.usher.proto.v1.ListSignInsResponse;
import io.usher.proto.v1.RedeemSignInLinkRequest;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.SignIn;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How long sign-ins and links last, and when their accounts are checked. */
class SignInLifetimeTest {
    private final SignInSite site;

    SignInLifetimeTest() throws IOException {
        site = new SignInSite();
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void useKeepsASignInUntilTheEndOfItsLifetimeAndPollingDoesNot() {
        site.broker.apply(settings(Duration.ofMinutes(10)));
        String used = site.signIn("vera", "");
        String polled = site.signIn("bob", "");

        for (int minute = 1; minute < 60; minute++) {
            site.broker.elapse(Duration.ofMinutes(1));
            assertThat(isLive(get(used))).isTrue();
            assertThat(isLive(get(polled).setBackground(true)))
                    .as("minute %d", minute)
                    .isEqualTo(minute < 10);
        }
        assertThat(site.submitted).filteredOn(UpdateSignIn.class::isInstance).hasSize(29);
        site.broker.elapse(Duration.ofMinutes(1));
        assertThat(isLive(get(used))).isFalse();
    }

    @Test
    void aHashFindsASignIn() {
        GetSignInRequest.Builder byHash =
                GetSignInRequest.newBuilder().setTokenSha256(SignInToken.sha256(site.signIn("vera", "")));

        assertThat(isLive(byHash)).isTrue();
        assertThat(isLive(byHash.setTokenSha256("0".repeat(64)))).isFalse();
    }

    @Test
    void oneCallerChecksTheAccountAfterFiveMinutesAndReplacesTheGroups() {
        String token = site.signIn("vera", "");
        GetSignInRequest ready =
                get(token).addCheckedMethods(SignIn.Method.METHOD_DIRECTORY).build();
        assertThat(site.signIns.getSignIn(ready).getCredential()).isEmpty();

        site.broker.elapse(Duration.ofMinutes(5));
        assertThat(site.signIns.getSignIn(get(token).build()).getCredential()).isEmpty();
        assertThat(site.signIns.getSignIn(ready).getCredential()).isEqualTo("sealed");
        assertThat(site.signIns.getSignIn(ready).getCredential()).isEmpty();
        site.signIns.confirmSignIn(ConfirmSignInRequest.newBuilder()
                .setToken(token)
                .addGroups("Sales")
                .setCredential("next")
                .build());

        site.broker.elapse(Duration.ofMinutes(5));
        assertThat(site.signIns.getSignIn(ready))
                .extracting(
                        GetSignInResponse::getCredential,
                        answer -> answer.getSignIn().getGroupsList())
                .containsExactly("next", List.of("sales"));
    }

    @Test
    void aSignInStaysUsableWhileItsUseCannotBeRecorded() {
        String token = site.signIn("vera", "");
        site.broker.elapse(Duration.ofHours(1));
        site.broker.fail(Meaning.NO_PRIMARY);

        assertThat(isLive(get(token).addCheckedMethods(SignIn.Method.METHOD_DIRECTORY)))
                .isTrue();
    }

    @Test
    void theListShowsWhereLiveSignInsBeganPageByPage() {
        site.signIn("expired", "");
        site.broker.elapse(Duration.ofHours(11));
        site.signIn("old", "laptop");
        IntStream.range(0, 20).forEach(i -> site.signIn("user" + i, ""));
        site.broker.elapse(Duration.ofHours(1));

        ListSignInsRequest.Builder request = ListSignInsRequest.newBuilder().setPageSize(11);
        ListSignInsResponse first = site.signIns.listSignIns(request.build());
        ListSignInsResponse second = site.signIns.listSignIns(
                request.setPageToken(first.getNextPageToken()).build());

        assertThat(first.getSignInsList())
                .extracting(SignIn::getUser)
                .startsWith("old", "user0")
                .endsWith("user9");
        assertThat(first.getSignInsList()).extracting(SignIn::getClientAddress).containsOnly("192.0.2.1");
        assertThat(second.getSignInsList())
                .extracting(SignIn::getUser)
                .hasSize(10)
                .startsWith("user10");
        assertThat(second.getNextPageToken()).isEmpty();
    }

    @Test
    void aLinkIsNoSignInAndIsRedeemedOnceWithinAMinute() {
        String link = link();
        String late = link();
        String token = SignInToken.create();
        assertThat(isLive(get(link))).isFalse();
        assertThat(Errors.of(() -> whoIs(link)).code()).isEqualTo(Code.UNAUTHENTICATED);

        assertThat(redeem(link, token)).as("a retry").isEqualTo(redeem(link, token));
        site.submitted.clear();
        assertThat(Errors.of(() -> redeem(link, SignInToken.create())).code()).isEqualTo(Code.NOT_FOUND);
        site.broker.elapse(Duration.ofMinutes(1));
        assertThat(Errors.of(() -> redeem(late, SignInToken.create())).code()).isEqualTo(Code.NOT_FOUND);

        assertThat(site.submitted).isEmpty();
        assertThat(whoIs(token)).isEqualTo("local:administrator");
    }

    private static UpdateSecuritySettings settings(Duration idle) {
        return new UpdateSecuritySettings(
                Optional.empty(),
                new SecuritySettings(
                        true, false, Duration.ofHours(1), idle, 400, "", SecuritySettings.DEFAULTS.secondFactor()));
    }

    private String link() {
        String token = SignInToken.create();
        site.signIns.createSignIn(CreateSignInRequest.newBuilder()
                .setToken(token)
                .setSignIn(SignIn.newBuilder().setMethod(SignIn.Method.METHOD_CALLER))
                .build());
        return token;
    }

    private SignIn redeem(String link, String token) {
        return site.signIns
                .redeemSignInLink(RedeemSignInLinkRequest.newBuilder()
                        .setLinkToken(link)
                        .setToken(token)
                        .build())
                .getSignIn();
    }

    private String whoIs(String token) {
        Metadata headers = new Metadata();
        headers.put(BearerToken.AUTHORIZATION, "Bearer " + token);
        return RoleServiceGrpc.newBlockingStub(site.channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .getCaller(GetCallerRequest.getDefaultInstance())
                .getCaller()
                .getIdentity();
    }

    private static GetSignInRequest.Builder get(String token) {
        return GetSignInRequest.newBuilder().setToken(token);
    }

    private boolean isLive(GetSignInRequest.Builder request) {
        try {
            return site.signIns.getSignIn(request.build()).hasSignIn();
        } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode()).isEqualTo(Code.NOT_FOUND);
            return false;
        }
    }
}
