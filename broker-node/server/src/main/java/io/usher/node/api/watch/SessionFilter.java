package io.usher.node.api.watch;

import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.SessionMapping;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.WatchSessionsRequest;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The filter of a list or a watch of sessions. Filters are joined by AND; an empty one allows all.
 *
 * @param client compared with the client of a session
 */
public record SessionFilter(
        Optional<UserName> user,
        Optional<HostId> host,
        Optional<PoolId> pool,
        Optional<ResourceId> resource,
        Optional<SessionState> state,
        Optional<Predicate<ClientInfo>> client) {

    public static SessionFilter of(ListSessionsRequest request) {
        // A watch has the same filters, and a revision.
        return of(WatchSessionsRequest.newBuilder()
                .setUser(request.getUser())
                .setHost(request.getHost())
                .setPool(request.getPool())
                .setResource(request.getResource())
                .setState(request.getState())
                .setClient(request.getClient())
                .build());
    }

    public static SessionFilter of(WatchSessionsRequest request) {
        FieldChecks checks = new FieldChecks();
        Supplier<Optional<UserName>> user = checks.check("user", () -> Names.optional(request.getUser(), Names::user));
        Supplier<Optional<HostId>> host = checks.check("host", () -> Names.optional(request.getHost(), Names::host));
        Supplier<Optional<PoolId>> pool = checks.check("pool", () -> Names.optional(request.getPool(), Names::pool));
        Supplier<Optional<ResourceId>> resource =
                checks.check("resource", () -> Names.optional(request.getResource(), Names::resource));
        Supplier<Optional<SessionState>> state = checks.check("state", () -> SessionMapping.state(request.getState()));
        Supplier<Optional<Predicate<ClientInfo>>> client =
                checks.check("client", () -> Names.optional(request.getClient(), SessionMapping::client));
        return checks.result(
                () -> new SessionFilter(user.get(), host.get(), pool.get(), resource.get(), state.get(), client.get()));
    }

    /** Whether the session passes the filter; the name rules decide which names mean the same user. */
    public boolean letsThrough(Session session, NameForm names) {
        return resource.map(session::hasOpened).orElse(true) && matchesOtherFields(session, names);
    }

    /**
     * Like {@link #letsThrough}, for a watch: it also follows a resource that has failed, or was the first and is
     * closed.
     */
    public boolean follows(Session session, NameForm names) {
        boolean concerned = resource.isEmpty()
                || session.hasOpened(resource.get())
                || session.resource().equals(resource)
                || session.launchFailure()
                        .map(failure -> failure.launch().resource())
                        .equals(resource);
        return concerned && matchesOtherFields(session, names);
    }

    private boolean matchesOtherFields(Session session, NameForm names) {
        return user.map(wanted -> names.isSame(wanted, session.user())).orElse(true)
                && host.map(session.host()::equals).orElse(true)
                && pool.map(session.seat().pool()::equals).orElse(true)
                && state.map(session.state()::equals).orElse(true)
                && client.map(wanted -> wanted.test(session.client())).orElse(true);
    }
}
