/** Logging of the brokers, agents and gateways. */
@NullMarked
package io.usher.node.telemetry;

import org.jspecify.annotations.NullMarked;
