package io.usher.core.model.session;

import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.UserName;
import java.util.List;

/**
 * The complete request of a waiting user, so that it can be decided again. Do not rename this record or the components
 * that hold it: their names are part of the state digest and of the stored format.
 *
 * @param groups of the user, as the caller reported them
 */
public record Wish(UserName user, ResourceId resource, ClientInfo client, List<GroupName> groups) {

    public Wish {
        groups = List.copyOf(groups);
    }
}
