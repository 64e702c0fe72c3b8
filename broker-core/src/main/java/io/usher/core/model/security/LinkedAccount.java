package io.usher.core.model.security;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;

/** The account that has first signed in under a user name. No other account of that provider may use the name. */
public record LinkedAccount(LogPosition id, UserName user, ProviderAccount account, LogTime ends)
        implements UserRecord {

    @Override
    public long bytes() {
        return UserRecord.bytesOf();
    }
}
