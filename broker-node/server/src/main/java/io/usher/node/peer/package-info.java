/** Calls between the brokers of a site beside Raft, over gRPC. */
@NullMarked
package io.usher.node.peer;

import org.jspecify.annotations.NullMarked;
