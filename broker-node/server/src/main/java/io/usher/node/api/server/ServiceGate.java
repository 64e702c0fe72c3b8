package io.usher.node.api.server;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerSettings;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.proto.v1.AgentServiceGrpc;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.ErrorReason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses clients and agents while this broker is disabled, agents while it is a standby, and watches while it has
 * stalled; they connect to another one. Administrators can still manage the brokers. Thread-safe.
 */
public final class ServiceGate implements ServerInterceptor {

    private static final String OURS = "usher.v1.";
    private static final Set<String> ALWAYS = Set.of(BrokerServiceGrpc.SERVICE_NAME, ClusterServiceGrpc.SERVICE_NAME);

    private final BrokerId self;
    private final Runnable endAgents;
    private final List<Runnable> endOthers;
    private volatile BrokerSettings settings = BrokerSettings.DEFAULTS;
    private volatile BooleanSupplier isStalled = () -> false;
    private volatile boolean wasStalled;

    /**
     * Accepts all callers at first.
     *
     * @param endAgents ends the open streams of agents when they are refused
     * @param endOthers end all other open streams
     */
    public ServiceGate(BrokerId self, Runnable endAgents, List<Runnable> endOthers) {
        this.self = self;
        this.endAgents = endAgents;
        this.endOthers = List.copyOf(endOthers);
    }

    /** Sets what tells whether this broker has stopped following the site. */
    public ServiceGate stalledIf(BooleanSupplier check) {
        isStalled = check;
        return this;
    }

    /** Called regularly by one thread: on a stalled broker, a stream would get neither events nor an error. */
    public void endStalledStreams() {
        boolean isNow = isStalled.getAsBoolean();
        if (isNow) {
            // Each time, because a watch may have passed the gate just before.
            endOthers.forEach(Runnable::run);
        }
        if (isNow && !wasStalled) {
            endAgents.run();
        }
        wasStalled = isNow;
    }

    /** Called regularly with the site's settings for this broker. Not called by two threads at a time. */
    public void tell(BrokerSettings present) {
        BrokerSettings before = settings;
        settings = present;
        if (before.mayLead() && !present.mayLead()) {
            endAgents.run();
        }
        if (before.enabled() && !present.enabled()) {
            endOthers.forEach(Runnable::run);
        }
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Optional<String> obstacle =
                obstacle(call.getMethodDescriptor().getServiceName()).or(() -> stall(call.getMethodDescriptor()));
        if (obstacle.isEmpty()) {
            return next.startCall(call, headers);
        }
        ApiException refusal = ApiException.of(
                ErrorReason.ERROR_REASON_BROKER_NOT_SERVING,
                new Detail("broker", self.value()),
                new Detail("found", obstacle.get()));
        StatusMapping.close(call, StatusMapping.toStatus(refusal));
        return new ServerCall.Listener<>() {};
    }

    /** Returns the setting that keeps this broker from serving; empty if it serves. */
    private Optional<String> obstacle(@Nullable String service) {
        String name = Objects.requireNonNullElse(service, "");
        BrokerSettings present = settings;
        if (!name.startsWith(OURS) || ALWAYS.contains(name)) {
            return Optional.empty();
        }
        if (present.disabled()) {
            return Optional.of("disabled");
        }
        return present.isStandby() && name.equals(AgentServiceGrpc.SERVICE_NAME)
                ? Optional.of("a standby")
                : Optional.empty();
    }

    private Optional<String> stall(MethodDescriptor<?, ?> method) {
        String name = method.getFullMethodName();
        return name.startsWith(OURS) && name.contains("/Watch") && isStalled.getAsBoolean()
                ? Optional.of("cut off from the site's log")
                : Optional.empty();
    }
}
