package io.usher.node.cli.option;

import io.usher.proto.v1.Route;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** Public routes to hosts, of a resource, a host or a pool; the first of these that has any applies. */
public final class RouteOptions {

    @Option(
            names = "--route",
            paramLabel = "ROUTE,...",
            split = ",",
            hideParamSyntax = true,
            converter = RouteConverter.class,
            description = "Public routes to the hosts, in order of preference: direct, direct=HOST:PORT or"
                    + " gateway=HOST:PORT. Routes of a resource apply first, then those of a host, then those of"
                    + " its pool.")
    private List<Route> routes = List.of();

    @Option(names = "--no-routes", description = "Remove all public routes.")
    private boolean none;

    public Fields fill(Fields fields, Consumer<List<Route>> setter) {
        return fields.set(
                "routes", none ? Optional.of(List.of()) : Optional.of(routes).filter(list -> !list.isEmpty()), setter);
    }
}
