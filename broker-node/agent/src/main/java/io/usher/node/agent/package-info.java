/**
 * The agent of a host: reports its sessions and load to the brokers and carries out their orders.
 *
 * <p>All state of an agent is used by one thread, its loop; calls of brokers, RDP listeners and timers are passed to
 * it. Session sources may be slow, so they run on worker threads.
 */
@NullMarked
package io.usher.node.agent;

import org.jspecify.annotations.NullMarked;
