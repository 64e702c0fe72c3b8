package io.usher.node.api.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.api.Errors;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.ConfirmSignInRequest;
import io.usher.proto.v1.DeleteSignInRequest;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.RedeemSignInLinkRequest;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Anyone can make a portal present a token. */
class InventedTokenTest {
    @Test
    void aTokenWithoutASignInCausesNoLogEntry() throws IOException {
        try (SignInSite site = new SignInSite()) {
            String token = SignInToken.create();

            site.signIns.deleteSignIn(
                    DeleteSignInRequest.newBuilder().setToken(token).build());
            Errors.of(() -> site.signIns.getSignIn(
                    GetSignInRequest.newBuilder().setToken(token).build()));
            Errors.of(() -> site.signIns.confirmSignIn(
                    ConfirmSignInRequest.newBuilder().setToken(token).build()));
            Errors.of(() -> site.signIns.redeemSignInLink(RedeemSignInLinkRequest.newBuilder()
                    .setLinkToken(token)
                    .setToken(SignInToken.create())
                    .build()));

            assertThat(site.submitted).isEmpty();
        }
    }
}
