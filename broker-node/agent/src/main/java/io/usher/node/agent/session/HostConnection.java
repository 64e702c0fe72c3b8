package io.usher.node.agent.session;

import java.net.InetSocketAddress;

/**
 * The TCP connection over which the agent relays one client to the session host.
 *
 * @param agent the agent's end
 * @param host the session host's end
 */
public record HostConnection(InetSocketAddress agent, InetSocketAddress host) {}
