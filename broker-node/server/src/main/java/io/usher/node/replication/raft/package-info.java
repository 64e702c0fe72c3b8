/** The adapter to Apache Ratis, and the only package that uses its API. */
@NullMarked
package io.usher.node.replication.raft;

import org.jspecify.annotations.NullMarked;
