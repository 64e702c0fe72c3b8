package io.usher.core.model.session;

import io.usher.core.model.AddedLater;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The user of a session, its client and its resources.
 *
 * @param resource the requested one; empty for a session that a host reported without an assignment by a broker
 * @param client the client of the latest assignment
 * @param furtherResources other resources that the user has opened in it, in order of first opening; kept until the
 *     session ends, or until the session helper reports that they are closed
 */
public record SessionSubject(
        UserName user,
        Optional<ResourceId> resource,
        ClientInfo client,
        @AddedLater(level = 2) List<ResourceId> furtherResources) {

    /** The subject of a session without further resources. */
    public SessionSubject(UserName user, Optional<ResourceId> resource, ClientInfo client) {
        this(user, resource, client, List.of());
    }

    /** The same subject with a resource that is not open in it at present. */
    public SessionSubject opening(ResourceId id) {
        if (resource.equals(Optional.of(id))) {
            return this;
        }
        List<ResourceId> all =
                Stream.concat(furtherResources.stream(), Stream.of(id)).toList();
        return new SessionSubject(user, resource, client, all);
    }

    /** The same subject with another client. */
    public SessionSubject from(ClientInfo other) {
        return new SessionSubject(user, resource, other, furtherResources);
    }
}
