package io.usher.node.replication.ratisfixes;

import io.usher.node.replication.timeouts.ElectionTimeouts;
import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;

/**
 * Makes a running server use election timeouts that change. Ratis 3.3 reads them from its options once.
 *
 * <p>Reproduced by {@code GrownTimeoutsTest}. Remove when Ratis can reconfigure these timeouts.
 */
public final class VariableTimeouts implements DivisionProperties {

    private final DivisionProperties configured;
    private final ElectionTimeouts timeouts;

    private VariableTimeouts(DivisionProperties configured, ElectionTimeouts timeouts) {
        this.configured = configured;
        this.timeouts = timeouts;
    }

    /** Replaces the properties of a division. Ratis has no API for that. */
    public static void install(RaftServer.Division division, ElectionTimeouts timeouts) {
        try {
            Field field = division.getClass().getDeclaredField("divisionProperties");
            field.setAccessible(true);
            field.set(division, new VariableTimeouts(division.properties(), timeouts));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot change election timeouts with this version of Ratis", e);
        }
    }

    /** Returns the properties of a division as they were before any timeout grew. */
    static DivisionProperties configured(RaftServer.Division division) {
        return division.properties() instanceof VariableTimeouts variable ? variable.configured : division.properties();
    }

    @Override
    public TimeDuration minRpcTimeout() {
        return TimeDuration.valueOf(timeouts.min().toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public TimeDuration maxRpcTimeout() {
        return TimeDuration.valueOf(timeouts.max().toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public TimeDuration rpcSleepTime() {
        return configured.rpcSleepTime();
    }

    @Override
    public TimeDuration rpcSlownessTimeout() {
        return configured.rpcSlownessTimeout();
    }
}
