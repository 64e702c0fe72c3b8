/** The path of commands and reads to the primary and back: attempts, forwarding, batches, linearizable reads. */
@NullMarked
package io.usher.node.replication.client;

import org.jspecify.annotations.NullMarked;
