/**
 * Finds a broker whose state differs from that of the others at the same revision. Raft trusts that no disk goes back
 * in time, and does not notice when a majority was rolled back to snapshots of virtual machines.
 */
@NullMarked
package io.usher.node.replication.divergence;

import org.jspecify.annotations.NullMarked;
