package io.usher.core.model.security;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;

/**
 * A browser in which a user has signed in. Failed attempts from elsewhere do not lock it out.
 *
 * @param browserSha256 SHA-256 of the secret in the browser's cookie, in hexadecimal
 */
public record KnownBrowser(LogPosition id, UserName user, String browserSha256, LogTime ends) implements UserRecord {

    @Override
    public long bytes() {
        return UserRecord.bytesOf();
    }
}
