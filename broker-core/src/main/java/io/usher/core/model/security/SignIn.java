package io.usher.core.model.security;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;

/**
 * A person who is signed in. The token is never part of the state.
 *
 * @param tokenSha256 SHA-256 of the token, in hexadecimal
 */
public record SignIn(LogPosition id, String tokenSha256, SignInClaims claims, LogTime ends) implements UserRecord {

    @Override
    public UserName user() {
        return claims.user();
    }

    @Override
    public long bytes() {
        return UserRecord.bytesOf(claims.groups(), claims.callerNames(), claims.certificates());
    }
}
