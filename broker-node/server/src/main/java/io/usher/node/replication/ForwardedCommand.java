package io.usher.node.replication;

import com.google.protobuf.ByteString;

/**
 * A command that one broker forwards to another.
 *
 * @param envelope encoded once, by the broker that received it
 */
public record ForwardedCommand(ByteString envelope, Deadline deadline) {}
