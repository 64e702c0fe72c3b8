/** Agentless hosts: the gateway runs an agent for each of them and proxies their connections. */
@NullMarked
package io.usher.node.gateway.agentless;

import org.jspecify.annotations.NullMarked;
