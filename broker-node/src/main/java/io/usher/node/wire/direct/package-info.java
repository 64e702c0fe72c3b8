/**
 * Small unary calls over a blocking socket, for a process that makes a few and ends: the channels of gRPC take longer
 * to start than all the rest of a command. Everything else, and every connection that fails, is left to those.
 */
@NullMarked
package io.usher.node.wire.direct;

import org.jspecify.annotations.NullMarked;
