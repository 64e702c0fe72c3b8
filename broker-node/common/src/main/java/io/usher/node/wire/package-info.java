/**
 * The client side of calls to brokers, shared by clients, agents, gateways and brokers: headers, connections, and the
 * threads that serve them.
 */
@NullMarked
package io.usher.node.wire;

import org.jspecify.annotations.NullMarked;
