package io.usher.node.gateway.portal.rdp;

import io.usher.proto.v1.Transfer;
import java.util.Set;

/**
 * What a resource allows on the virtual channels of a tab.
 *
 * @param blocked what must not pass between the browser and the host
 */
public record ChannelRules(Set<Transfer> blocked, boolean microphone, boolean multipleMonitors) {
    public ChannelRules {
        blocked = Set.copyOf(blocked);
    }

    /** Without a microphone or a second monitor. */
    public static ChannelRules blocking(Set<Transfer> blocked) {
        return new ChannelRules(blocked, false, false);
    }
}
