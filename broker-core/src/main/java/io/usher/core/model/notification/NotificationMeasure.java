package io.usher.core.model.notification;

import io.usher.core.model.LogTime;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.PowerState;

/** The measure of a notification rule, for one pool or for the whole site. */
public enum NotificationMeasure {
    /**
     * Sessions as a percentage of the open hosts' seats, rounded down. 100 when there are hosts and none is open, since
     * users cannot log on.
     */
    SEATS,
    /** Sessions on all hosts, including those without an arrival. */
    SESSIONS,
    /** Lost hosts. */
    LOST_HOSTS,
    /** Schedules whose latest occurrence was aborted. */
    STOPPED_SCHEDULES,
    /** Gateways that are down or stopped. */
    DOWN_GATEWAYS,
    /** Running gateways with a certificate that is about to expire. */
    EXPIRING_GATEWAYS,
    /** Hosts whose machine failed to start, stop or reset, and failed clones. */
    FAILED_HOSTS,
    /** Running hosts on which logons fail. */
    UNHEALTHY_HOSTS;

    /** Whether this measure counts the host. */
    public boolean counts(Host host) {
        return (this == LOST_HOSTS && host.isLost())
                || (this == FAILED_HOSTS && hasFailed(host))
                || (this == UNHEALTHY_HOSTS && host.isReady() && host.health().needsAttention());
    }

    private static boolean hasFailed(Host host) {
        return host.powerState() == PowerState.FAILED
                || (host.isReady()
                        && host.cloned()
                                .filter(clone -> clone.stage() == CloneStage.FAILED)
                                .isPresent());
    }

    public boolean countsHosts() {
        return this == LOST_HOSTS || this == FAILED_HOSTS || this == UNHEALTHY_HOSTS;
    }

    public boolean countsGateways() {
        return this == DOWN_GATEWAYS || this == EXPIRING_GATEWAYS;
    }

    /** Whether this measure counts the gateway. */
    public boolean counts(Gateway gateway, LogTime now) {
        return (this == DOWN_GATEWAYS && !gateway.isUp())
                || (this == EXPIRING_GATEWAYS
                        && !gateway.expiringCertificates(now).isEmpty());
    }
}
