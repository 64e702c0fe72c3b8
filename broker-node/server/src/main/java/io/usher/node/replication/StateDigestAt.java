package io.usher.node.replication;

/**
 * Digest of the whole state right after one revision. It is equal on all brokers that have applied the same revision.
 *
 * @param revision index of the last entry that the state reflects
 * @param digest SHA-256 in lower-case hexadecimal
 */
public record StateDigestAt(long revision, String digest) {}
