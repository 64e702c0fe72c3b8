package io.usher.core.model.security;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import java.util.List;

/** The groups of a user's latest sign-in, for requests that cannot tell them: those of stock RDP clients. */
public record KnownGroups(LogPosition id, UserName user, List<GroupName> groups, LogTime ends) implements UserRecord {

    public KnownGroups {
        groups = List.copyOf(groups);
    }

    @Override
    public long bytes() {
        return UserRecord.bytesOf(groups);
    }
}
