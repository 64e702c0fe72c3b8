/** Starts an agent, or simulated hosts, from a configuration, and chooses the implementations for this machine. */
@NullMarked
package io.usher.node.agent.process;

import org.jspecify.annotations.NullMarked;
