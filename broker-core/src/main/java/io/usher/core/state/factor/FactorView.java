package io.usher.core.state.factor;

import io.usher.core.model.LogTime;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.factor.SignInFactor;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Queries on second factors. Not thread-safe. */
public interface FactorView {

    /** For how long after showing a factor a user may add another: a stolen cookie is usually older. */
    Duration TIME_TO_ADD = Duration.ofMinutes(15);

    /** Live view of all users who have, or had, a factor, in order of the canonical name. */
    Collection<UserFactors> users();

    /** The factors of a user in any spelling. */
    Optional<UserFactors> of(UserName user);

    SignInFactor of(SignIn signIn);

    /** The site keys that seal the secrets of TOTP. May be kept. */
    List<String> sealingKeys();

    /** Whether a sign-in has all that the policy asks for. */
    default boolean isComplete(SignIn signIn, SecondFactorPolicy policy) {
        return !policy.required()
                || isOfKeyHolder(signIn.claims())
                || of(signIn).proof().filter(policy::accepts).isPresent();
    }

    /** A console link counts as the certificate or the socket that it was made with, but not as a bearer token. */
    private static boolean isOfKeyHolder(SignInClaims claims) {
        return claims.method() == SignInMethod.CALLER
                && claims.callerNames().stream().noneMatch(name -> name.startsWith("oidc:"));
    }

    /** Whether a sign-in may enroll: at first use, with the help desk's link, or just after showing a factor. */
    default boolean mayEnroll(SignIn signIn, String linkSha256, SecondFactorPolicy policy, LogTime now) {
        if (signIn.claims().method() == SignInMethod.CALLER) {
            // A certificate's name is not the account of that name.
            return false;
        }
        Optional<UserFactors> own = of(signIn.user());
        if (own.isEmpty()) {
            // Users who show their factor to the provider never enroll here, so a stolen password would be the first
            // use.
            boolean isLeftToProvider = signIn.claims().method() == SignInMethod.OPENID_CONNECT
                    && !policy.providerClaims().isEmpty();
            return policy.required()
                    && !isLeftToProvider
                    && policy.enrollUntil().map(end -> end.isAfter(now)).orElse(true);
        }
        return own.get()
                        .link()
                        .filter(link -> link.secretSha256().equals(linkSha256)
                                && link.ends().isAfter(now))
                        .isPresent()
                || of(signIn)
                        .proof()
                        .filter(proof -> proof.kind().isEnrolled()
                                && proof.shown().plus(TIME_TO_ADD).isAfter(now))
                        .isPresent();
    }
}
