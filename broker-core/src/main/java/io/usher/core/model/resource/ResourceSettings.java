package io.usher.core.model.resource;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import java.util.List;
import java.util.Optional;

/**
 * Settings of a resource.
 *
 * @param displayName name for users, at most 512 characters
 * @param state whether it can be used
 * @param maintenanceMessage shown while in maintenance, at most 512 characters
 * @param pools that serve it, in order of preference, 1 to 16 different ones
 * @param commandLine command of an application, at most 512 characters; empty for a desktop
 * @param limit how many users may use it at a time
 * @param folder that contains it; empty at the top
 * @param filter who may use it
 * @param routes public routes to its hosts, in order of preference; empty for those of the host or its pool
 * @param labels which hosts may serve it, and which are preferred
 * @param icon its icon; empty for the default of its kind
 * @param blockedTransfers what must not pass between client and session; such a resource opens only in a browser tab
 * @param devices what its .rdp files ask RDP clients to use
 */
public record ResourceSettings(
        String displayName,
        ResourceState state,
        String maintenanceMessage,
        List<PoolId> pools,
        String commandLine,
        ResourceLimit limit,
        Optional<FolderId> folder,
        Filter filter,
        List<Route> routes,
        LabelPolicy labels,
        @AddedLater(level = 3) Optional<Icon> icon,
        @AddedLater(level = 4) List<Transfer> blockedTransfers,
        @AddedLater(level = 6) ClientDevices devices) {

    /** Most pools of one resource. */
    public static final int MAX_POOLS = 16;

    public ResourceSettings {
        Identifier.requireText("display name", displayName, Pool.MAX_DESCRIPTION);
        Identifier.requireText("maintenance message", maintenanceMessage, Pool.MAX_DESCRIPTION);
        Identifier.requireText("command line", commandLine, Pool.MAX_DESCRIPTION);
        pools = List.copyOf(pools);
        blockedTransfers = Transfer.sorted(blockedTransfers);
        routes = Route.requireRoutes(routes);
        Range.require("number of pools", pools.size(), 1, MAX_POOLS);
        if (pools.stream().distinct().count() != pools.size()) {
            throw new IllegalArgumentException("pools must be different, found " + pools);
        }
    }

    /** Settings of a resource that any host of its pools may serve. */
    public ResourceSettings(
            String displayName,
            ResourceState state,
            String maintenanceMessage,
            List<PoolId> pools,
            String commandLine,
            ResourceLimit limit,
            Optional<FolderId> folder,
            Filter filter,
            List<Route> routes) {
        this(
                displayName,
                state,
                maintenanceMessage,
                pools,
                commandLine,
                limit,
                folder,
                filter,
                routes,
                LabelPolicy.NONE,
                Optional.empty(),
                List.of(),
                ClientDevices.NONE);
    }

    /** Settings of a resource without a limit, at the top and for every user. */
    public ResourceSettings(
            String displayName,
            ResourceState state,
            String maintenanceMessage,
            List<PoolId> pools,
            String commandLine) {
        this(
                displayName,
                state,
                maintenanceMessage,
                pools,
                commandLine,
                ResourceLimit.NONE,
                Optional.empty(),
                Filter.NONE,
                List.of());
    }
}
