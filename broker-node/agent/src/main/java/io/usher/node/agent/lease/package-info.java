/**
 * How long an agent may admit users without an answer from a broker. Durations only; no clock is compared with another.
 */
@NullMarked
package io.usher.node.agent.lease;

import org.jspecify.annotations.NullMarked;
