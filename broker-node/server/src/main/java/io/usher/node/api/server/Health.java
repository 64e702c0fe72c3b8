package io.usher.node.api.server;

import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.wire.HealthNames;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ClusterServiceGrpc;
import java.util.List;
import java.util.Set;

/**
 * The results of health checks: under the empty name whether the process runs, under "read" whether it answers stale
 * reads, under the name of a service whether it can commit; {@link HealthNames} has further names. A disabled broker
 * refuses clients, so it reports both reads and commits as not serving, and load balancers send clients to other
 * brokers. Thread-safe.
 */
public final class Health {

    /** Name for the ability to answer stale reads. */
    public static final String READ = "read";

    /** Services that answer without a quorum and without a state. */
    private static final Set<String> ALWAYS =
            Set.of(ClusterServiceGrpc.SERVICE_NAME, HealthGrpc.SERVICE_NAME, ServerReflectionGrpc.SERVICE_NAME);

    /** Services that a disabled broker still serves, since it is enabled there. */
    private static final String FOR_ADMINISTRATORS = BrokerServiceGrpc.SERVICE_NAME;

    private static final List<String> COMMITTING = AccessTable.methods().stream()
            .map(method -> method.substring(0, method.indexOf('/')))
            .distinct()
            .filter(service -> !ALWAYS.contains(service))
            .toList();

    private final HealthStatusManager manager = new HealthStatusManager();
    private volatile Runnable changed = () -> {};
    private volatile boolean reads;
    private volatile boolean commits;
    private volatile boolean letsClientsIn = true;
    private volatile boolean stops;

    /** The process runs and can serve nothing yet. */
    public Health() {
        manager.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, ServingStatus.SERVING);
        ALWAYS.forEach(service -> manager.setStatus(service, ServingStatus.SERVING));
        manager.setStatus(HealthNames.VALIDATE_ONLY, ServingStatus.SERVING);
        canRead(false);
        canCommit(false);
    }

    public void canRead(boolean can) {
        boolean isNew = reads != can;
        reads = can;
        announce();
        tell(isNew);
    }

    public void canCommit(boolean can) {
        boolean isNew = commits != can;
        commits = can;
        announce();
        tell(isNew);
    }

    /** Sets whether clients are accepted; they are by default. */
    public void letsClientsIn(boolean lets) {
        boolean isNew = letsClientsIn != lets;
        letsClientsIn = lets;
        announce();
        tell(isNew);
    }

    private synchronized void announce() {
        manager.setStatus(READ, status(reads && letsClientsIn));
        COMMITTING.forEach(service ->
                manager.setStatus(service, status(commits && (letsClientsIn || service.equals(FOR_ADMINISTRATORS)))));
    }

    /** Reports everything as not serving from now on, regardless of later updates. */
    public void stopping() {
        boolean isNew;
        synchronized (this) {
            isNew = !stops;
            stops = true;
        }
        if (isNew) {
            manager.enterTerminalState();
        }
        tell(isNew);
    }

    /** Whether the broker answers stale reads of clients, and is not shutting down. */
    boolean reads() {
        return reads && letsClientsIn && !stops;
    }

    /** Whether the broker can commit what clients ask for, and is not shutting down. */
    public boolean commits() {
        return commits && letsClientsIn && !stops;
    }

    /** Registers a listener for changes. */
    void onChange(Runnable listener) {
        changed = listener;
    }

    private void tell(boolean isNew) {
        if (isNew) {
            changed.run();
        }
    }

    BindableService service() {
        return manager.getHealthService();
    }

    private static ServingStatus status(boolean can) {
        return can ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    }
}
