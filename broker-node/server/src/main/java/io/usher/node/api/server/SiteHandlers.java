package io.usher.node.api.server;

import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.usher.proto.v1.SessionServiceGrpc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The handlers of one site, each behind its authorization. Thread-safe. */
final class SiteHandlers {

    private final SiteServices of;
    private final InFlightLimit calls;
    private final CallMetrics metrics = new CallMetrics();
    private final AssignmentStreams streams = new AssignmentStreams(
            () -> named(SessionServiceGrpc.getAssignSessionMethod().getFullMethodName()));
    private final List<ServerServiceDefinition> services;
    private final Map<String, ServerMethodDefinition<?, ?>> named;
    private final Map<String, ServerMethodDefinition<?, ?>> unnamed;
    private volatile boolean leaving;

    /**
     * Creates the handlers of a site.
     *
     * @param calls limit of unary calls in progress
     * @param whole health for checks that name no site
     */
    SiteHandlers(SiteServices of, int calls, Health whole) {
        this.of = of;
        this.calls = new InFlightLimit(calls);
        List<BindableService> own = new ArrayList<>(of.services());
        own.add(streams);
        own.add(of.health().service());
        own.add(ProtoReflectionServiceV1.newInstance());
        services = guarded(own);
        named = methods(services);
        unnamed = methods(guarded(List.of(whole.service(), ProtoReflectionServiceV1.newInstance())));
    }

    String site() {
        return of.site().value();
    }

    Health health() {
        return of.health();
    }

    /** Returns the number of calls in progress. */
    InFlightLimit calls() {
        return calls;
    }

    /** The metrics of its calls. */
    CallMetrics metrics() {
        return metrics;
    }

    List<ServerServiceDefinition> services() {
        return services;
    }

    /** Returns the handler of a method for calls that name this site, or need not name one. */
    Optional<ServerMethodDefinition<?, ?>> named(String method) {
        return Optional.ofNullable(named.get(method));
    }

    /** Returns the handler of a method for calls that name no site where several are served. */
    Optional<ServerMethodDefinition<?, ?>> unnamed(String method) {
        return Optional.ofNullable(unnamed.get(method));
    }

    /** Whether the site is shutting down. */
    boolean isLeaving() {
        return leaving;
    }

    void leave() {
        leaving = true;
        streams.stop();
    }

    private List<ServerServiceDefinition> guarded(List<BindableService> services) {
        // The first interceptor runs first.
        List<ServerInterceptor> guards = new ArrayList<>(List.of(calls, new RequestGuard(), of.authorization()));
        of.gate().ifPresent(guards::add);
        return services.stream()
                .map(service -> ServerInterceptors.interceptForward(service, guards))
                .toList();
    }

    private Map<String, ServerMethodDefinition<?, ?>> methods(List<ServerServiceDefinition> services) {
        Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
        services.forEach(service -> service.getMethods()
                .forEach(method ->
                        methods.put(method.getMethodDescriptor().getFullMethodName(), metrics.counted(method))));
        return Map.copyOf(methods);
    }
}
