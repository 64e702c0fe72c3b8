/**
 * Small unary calls over a blocking connection, for a process that makes a few and ends: the channels of gRPC take
 * longer to start than all the rest of a command. Streams and every connection that fails are left to those channels.
 */
@NullMarked
package io.usher.node.wire.direct;

import org.jspecify.annotations.NullMarked;
