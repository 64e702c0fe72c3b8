package io.usher.node.api.mapping;

import io.usher.core.command.Answer.Granted;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.resource.Route;
import io.usher.core.model.resource.RouteKind;
import io.usher.node.api.field.FieldChecks;
import java.util.List;
import java.util.function.Supplier;

/** Maps public routes to hosts. */
final class RouteMapping {

    private static final EnumMapping<RouteKind, io.usher.proto.v1.Route.Kind> KINDS =
            EnumMapping.of(RouteKind.class, io.usher.proto.v1.Route.Kind.class, "KIND_");

    private RouteMapping() {}

    /** Reads routes; their limits are those of the core's own record. */
    static Supplier<List<Route>> routes(FieldChecks checks, String field, List<io.usher.proto.v1.Route> routes) {
        return checks.check(field, () -> {
            List<Route> read = routes.stream()
                    .map(route -> new Route(KINDS.toCore(route.getKind()), endpoint(route)))
                    .toList();
            return new HostSettings(HostPolicy.INHERITED, LogonControl.ENABLED, "", read).routes();
        });
    }

    /** The target of a route is not always an address of its own. */
    private static String endpoint(io.usher.proto.v1.Route route) {
        return route.getEndpoint().isEmpty() ? "" : Endpoints.require(route.getEndpoint());
    }

    static List<io.usher.proto.v1.Route> toProto(List<Route> routes) {
        return routes.stream().map(RouteMapping::toProto).toList();
    }

    /** Returns the routes of an assignment: at least the direct one to the host. */
    static List<io.usher.proto.v1.Route> toProto(Granted granted) {
        return granted.routes().isEmpty()
                ? List.of(toProto(new Route(RouteKind.DIRECT, granted.endpoint())))
                : toProto(granted.routes());
    }

    private static io.usher.proto.v1.Route toProto(Route route) {
        return io.usher.proto.v1.Route.newBuilder()
                .setKind(KINDS.toProto(route.kind()))
                .setEndpoint(route.endpoint())
                .build();
    }
}
