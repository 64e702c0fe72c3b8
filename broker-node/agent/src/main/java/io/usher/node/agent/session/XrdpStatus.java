package io.usher.node.agent.session;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * What an observation has shown of xrdp itself. Times are since boot.
 *
 * @param daemons process ids of its RDP server and its session manager
 * @param orphans the displays, by key, of desktops that outlived their session manager, so that no client can reconnect
 *     to them
 * @param accepted when it last accepted the password of each user
 * @param denied when it last refused the password or the account of each user, unless it has accepted them since
 * @param failed when it last reported that it cannot start a desktop for each user
 */
public record XrdpStatus(
        Set<Long> daemons,
        boolean hasSessionManager,
        Map<String, Integer> orphans,
        Map<String, Duration> accepted,
        Map<String, Duration> denied,
        Map<String, Duration> failed) {

    /** Of a host without xrdp. */
    public static final XrdpStatus NONE = new XrdpStatus(Set.of(), false, Map.of(), Map.of(), Map.of(), Map.of());
}
