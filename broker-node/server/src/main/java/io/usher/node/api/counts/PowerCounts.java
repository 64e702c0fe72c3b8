package io.usher.node.api.counts;

import io.usher.core.model.host.Host;
import java.util.Collection;

/**
 * The hosts of a pool whose machines are not on.
 *
 * @param off those that are off or absent, or are being stopped, reset or deleted
 * @param failed those that failed to start, stop or reset
 */
public record PowerCounts(int off, int starting, int failed) {

    public static PowerCounts of(Collection<Host> hosts) {
        int off = 0;
        int starting = 0;
        int failed = 0;
        for (Host host : hosts) {
            switch (host.powerState()) {
                case OFF, STOPPING, RESETTING, ABSENT, DELETING -> off++;
                case STARTING, CREATING -> starting++;
                case FAILED -> failed++;
                case ON -> {}
            }
        }
        return new PowerCounts(off, starting, failed);
    }
}
