package io.usher.core.model.session;

import io.usher.core.model.AddedLater;
import io.usher.core.model.StoredName;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.UserName;
import java.util.List;

/**
 * The complete request of a waiting user, so that it can be decided again.
 *
 * @param groups of the user, as the caller reported them
 * @param groupsUnknown whether neither the caller nor the site knew them
 * @param offsets of the time zones that rules name, when the wait began
 */
@StoredName("Wish")
public record SessionRequest(
        UserName user,
        ResourceId resource,
        ClientInfo client,
        List<GroupName> groups,
        @AddedLater(level = 7) boolean groupsUnknown,
        @AddedLater(level = 7) List<UtcOffset> offsets) {

    public SessionRequest {
        groups = List.copyOf(groups);
        offsets = List.copyOf(offsets);
    }
}
