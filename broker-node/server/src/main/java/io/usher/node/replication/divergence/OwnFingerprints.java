package io.usher.node.replication.divergence;

import io.usher.node.replication.Fingerprint;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** The fingerprints of this broker. Thread-safe. */
public interface OwnFingerprints {

    /** Index of the last entry applied, -1 before the first. */
    long applied();

    /** Whether this broker has many committed entries left to apply. */
    boolean isCatchingUp();

    /** Waits a few seconds for a revision that lies ahead. */
    CompletionStage<Fingerprint> fingerprint(long revision);

    /** How long the latest digest took to compute. */
    Duration cost();
}
