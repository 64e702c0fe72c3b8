package io.usher.node.replication;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a broker can say about one revision. It is the same on all brokers that can say it.
 *
 * @param term of the entry; empty when the broker has not applied it, or has it only in a snapshot
 * @param digest of the state; empty unless the broker was at exactly this revision
 */
public record Fingerprint(OptionalLong term, Optional<String> digest) {

    public static final Fingerprint UNKNOWN = new Fingerprint(OptionalLong.empty(), Optional.empty());
}
