package io.usher.node.api.server;

import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.access.Authorization;
import java.util.List;
import java.util.Optional;

/**
 * What one site serves to clients and agents.
 *
 * @param health results of its health checks
 * @param authorization authenticates and authorizes callers
 * @param gate consulted about authorized callers
 * @param services services beside health and reflection
 */
public record SiteServices(
        SiteId site,
        Health health,
        Authorization authorization,
        Optional<ServerInterceptor> gate,
        List<? extends BindableService> services) {

    public SiteServices {
        services = List.copyOf(services);
    }
}
