package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.ProviderAccount;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.SignInStatus;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Signs a person in. Changes nothing when the token has a sign-in already.
 *
 * @param tokenSha256 SHA-256 of the token, in hexadecimal
 * @param browserSha256 SHA-256 of the secret by which the browser is recognized later; may be empty
 * @param credential see {@link SignInStatus#credential}
 * @param linkSha256 SHA-256 of the token of a link to use up; without that link nobody is signed in; empty for none
 * @param account at the provider that has authenticated the person
 * @param passwordChanged whether the person has just replaced an expired password
 * @param expiredSha256 SHA-256 of the token of the sign-in with that expired password, which ends and passes on its
 *     second factor; empty for none
 */
public record CreateSignIn(
        String tokenSha256,
        SignInClaims claims,
        @AddedLater(level = 4) Optional<SignInSource> source,
        @AddedLater(level = 4) String browserSha256,
        @AddedLater(level = 4) String credential,
        @AddedLater(level = 4) String linkSha256,
        @AddedLater(level = 4) Optional<ProviderAccount> account,
        @AddedLater(level = 5) boolean passwordChanged,
        @AddedLater(level = 5) String expiredSha256)
        implements Command {

    public CreateSignIn {
        JoinToken.requireHash(tokenSha256);
        AssignSession.requireGroups(claims.groups());
        Stream.of(browserSha256, linkSha256, expiredSha256)
                .filter(hash -> !hash.isEmpty())
                .forEach(JoinToken::requireHash);
        SignInStatus.requireCredential(credential);
    }

    /** A sign-in without a password change. */
    public CreateSignIn(
            String tokenSha256,
            SignInClaims claims,
            Optional<SignInSource> source,
            String browserSha256,
            String credential,
            String linkSha256,
            Optional<ProviderAccount> account) {
        this(tokenSha256, claims, source, browserSha256, credential, linkSha256, account, false, "");
    }

    /** A sign-in of which only the claims are known. */
    public CreateSignIn(String tokenSha256, SignInClaims claims) {
        this(tokenSha256, claims, Optional.empty(), "", "", "", Optional.empty());
    }

    /** The same sign-in, after the person has replaced an expired password. */
    public CreateSignIn afterPasswordChange(String expired) {
        return new CreateSignIn(
                tokenSha256, claims, source, browserSha256, credential, linkSha256, account, true, expired);
    }

    @Override
    public Command asked() {
        return new CreateSignIn(
                tokenSha256,
                claims,
                Optional.empty(),
                browserSha256,
                credential,
                linkSha256,
                account,
                passwordChanged,
                expiredSha256);
    }

    @Override
    public FeatureLevel needs() {
        return claims.groupsUnknown() ? FeatureLevel.UNKNOWN_DENIES : FeatureLevel.FIRST;
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
