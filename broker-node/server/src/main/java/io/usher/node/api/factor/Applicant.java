package io.usher.node.api.factor;

import io.usher.core.model.LogTime;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.EnrollmentLink;
import io.usher.core.model.factor.Factor;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.security.SignIn;
import io.usher.core.state.BrokerView;
import io.usher.core.state.factor.FactorView;
import io.usher.node.api.access.StaffAccounts;
import io.usher.node.api.call.Call;
import io.usher.node.api.error.ApiException;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.ErrorReason;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A sign-in that shows or enrolls a second factor, as one read found it.
 *
 * @param own without factors for a user whom the site has not recorded
 * @param portalName empty if the site has no branding
 */
record Applicant(
        SignIn signIn,
        UserFactors own,
        String challenge,
        SecondFactorPolicy policy,
        boolean isComplete,
        boolean mayEnroll,
        String portalName) {

    /** Reads linearizably: the previous step may have gone through another broker. */
    static CompletionStage<ReadResult<Applicant>> read(Call call, Browser browser, StaffAccounts staff, LogTime now) {
        return call.read(Freshness.LINEARIZABLE, view -> find(view, browser, staff, now))
                .thenApply(found -> new ReadResult<>(
                        found.applied(),
                        found.time(),
                        found.value().orElseThrow(() -> ApiException.of(ErrorReason.ERROR_REASON_SIGN_IN_NOT_FOUND))));
    }

    private static Optional<Applicant> find(BrokerView view, Browser browser, StaffAccounts staff, LogTime now) {
        FactorView factors = view.security().secondFactors();
        SecondFactorPolicy policy = view.securitySettings().secondFactor();
        return view.security()
                .signIn(browser.tokenSha256())
                .filter(signIn -> !signIn.under(view.securitySettings()).isOver(now))
                .filter(signIn -> browser.accepts(signIn.claims().method()))
                .map(signIn -> new Applicant(
                        signIn,
                        factors.of(signIn.user()).orElseGet(() -> UserFactors.none(signIn.id(), signIn.user())),
                        factors.of(signIn).challenge(),
                        policy,
                        factors.isComplete(signIn, policy),
                        factors.mayEnroll(signIn, browser.linkSha256(), policy, now)
                                && !isLinkVoid(view, signIn, staff),
                        view.branding().title()));
    }

    /** At the reset, the site may not have known the groups that this sign-in has brought. */
    private static boolean isLinkVoid(BrokerView view, SignIn signIn, StaffAccounts staff) {
        return view.security()
                        .secondFactors()
                        .of(signIn.user())
                        .flatMap(UserFactors::link)
                        .filter(EnrollmentLink::excludesStaff)
                        .isPresent()
                && staff.isStaff(view, signIn.user());
    }

    Optional<Credential> totp() {
        return own.of(FactorKind.TOTP).stream().map(Factor::credential).findFirst();
    }

    void requireMayEnroll() {
        if (!mayEnroll) {
            throw ApiException.of(ErrorReason.ERROR_REASON_SECOND_FACTOR_ENROLLMENT_CLOSED);
        }
    }

    /** While an authenticator app is being enrolled, its sealed secret is the challenge. */
    static String challengeOf(Credential totp) {
        return totp.keyId() + "." + totp.key();
    }

    Optional<Credential> offeredTotp() {
        int dot = challenge.indexOf('.');
        return dot < 0
                ? Optional.empty()
                : Optional.of(
                        new Credential(FactorKind.TOTP, challenge.substring(0, dot), challenge.substring(dot + 1), ""));
    }
}
