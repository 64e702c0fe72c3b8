package io.usher.core.model.security;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import java.util.List;
import java.util.Optional;

/**
 * The groups of a user's latest sign-in, for requests that carry no groups, such as those of standard RDP clients.
 *
 * @param host the host that reported them, if one did
 */
public record KnownGroups(
        LogPosition id,
        UserName user,
        List<GroupName> groups,
        LogTime ends,
        @AddedLater(level = 4) Optional<HostId> host)
        implements UserRecord {

    public KnownGroups {
        groups = List.copyOf(groups);
    }

    @Override
    public long bytes() {
        return UserRecord.bytesOf(groups);
    }
}
