package io.usher.core.model.security;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import java.util.Optional;

/**
 * A person who is signed in. The token is never part of the state.
 *
 * @param tokenSha256 SHA-256 of the token, in hexadecimal
 * @param ends the end of its lifetime or of its idle time, whichever is first; use moves it
 * @param source empty if it began below feature level 4
 * @param status empty if it began below feature level 4
 */
public record SignIn(
        LogPosition id,
        String tokenSha256,
        SignInClaims claims,
        LogTime ends,
        @AddedLater(level = 4) Optional<SignInSource> source,
        @AddedLater(level = 4) Optional<SignInStatus> status)
        implements UserRecord {

    /** Whether it is a link that has yet to be exchanged for a sign-in. */
    public boolean isLink() {
        return status.filter(SignInStatus::isLink).isPresent();
    }

    /** The same, with an earlier end if the site has shortened lifetime or idle timeout since it was last used. */
    public SignIn under(SecuritySettings settings) {
        return status.filter(known -> ends.isAfter(known.end(settings)))
                .map(known -> with(claims, known, known.end(settings)))
                .orElse(this);
    }

    /** The same sign-in later on. */
    public SignIn with(SignInClaims newClaims, SignInStatus newStatus, LogTime newEnd) {
        return new SignIn(id, tokenSha256, newClaims, newEnd, source, Optional.of(newStatus));
    }

    @Override
    public UserName user() {
        return claims.user();
    }

    @Override
    public long bytes() {
        return UserRecord.bytesOf(claims.groups(), claims.callerNames(), claims.certificates())
                + status.map(known -> known.credential().length()).orElse(0);
    }
}
