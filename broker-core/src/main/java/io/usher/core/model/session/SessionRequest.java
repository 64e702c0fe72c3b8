package io.usher.core.model.session;

import io.usher.core.model.StoredName;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.UserName;
import java.util.List;

/**
 * The complete request of a waiting user, so that it can be decided again.
 *
 * @param groups of the user, as the caller reported them
 */
@StoredName("Wish")
public record SessionRequest(UserName user, ResourceId resource, ClientInfo client, List<GroupName> groups) {

    public SessionRequest {
        groups = List.copyOf(groups);
    }
}
