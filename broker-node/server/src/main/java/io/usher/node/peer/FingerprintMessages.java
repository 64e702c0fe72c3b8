package io.usher.node.peer;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.node.replication.Fingerprint;
import io.usher.node.telemetry.BuildVersion;
import io.usher.proto.internal.v1.GetFingerprintResponse;
import java.util.Optional;
import java.util.OptionalLong;

/** Fingerprints as messages between brokers, and back. */
final class FingerprintMessages {

    private static final String RELEASE =
            BuildVersion.text() + "/" + FeatureLevel.highest().value();

    private FingerprintMessages() {}

    static GetFingerprintResponse toProto(Fingerprint fingerprint) {
        GetFingerprintResponse.Builder response =
                GetFingerprintResponse.newBuilder().setRelease(RELEASE);
        fingerprint.term().ifPresent(response::setTerm);
        fingerprint.digest().ifPresent(response::setDigest);
        return response.build();
    }

    /** Releases are meant to compute the same digests, but a mistake in that must not stop brokers in an upgrade. */
    static Fingerprint fromProto(GetFingerprintResponse response) {
        return new Fingerprint(
                response.hasTerm() ? OptionalLong.of(response.getTerm()) : OptionalLong.empty(),
                response.hasDigest() && response.getRelease().equals(RELEASE)
                        ? Optional.of(response.getDigest())
                        : Optional.empty());
    }
}
