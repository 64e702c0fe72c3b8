/** Starts a gateway from its configuration: listeners, portal, agentless hosts and monitoring. */
@NullMarked
package io.usher.node.gateway.process;

import org.jspecify.annotations.NullMarked;
