package io.usher.core.state.digest;

import io.usher.core.command.Command;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.StateImage;
import io.usher.core.state.encoding.CanonicalEncoder;
import java.util.HexFormat;

/** Fingerprints that are equal on every broker, whatever its JVM, locale or time zone. Not thread-safe. */
public final class StateDigest {

    private final CanonicalEncoder commands = new CanonicalEncoder();

    /** SHA-256 over an ordered walk of the image, in lower-case hexadecimal. */
    public static String of(StateImage image) {
        CanonicalEncoder encoder = new CanonicalEncoder();
        encoder.write(image);
        return HexFormat.of().formatHex(encoder.finish());
    }

    /**
     * First 64 bits of the SHA-256 of a request: enough to distinguish a retry from another request under the same id.
     *
     * @param level of the site; at the first one a retry from another address counts as another request
     */
    public long fingerprint(Command command, FeatureLevel level) {
        commands.write(level.covers(FeatureLevel.REVISED_DECISIONS) ? command.asked() : command);
        byte[] hash = commands.finish();
        long first = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            first = (first << Byte.SIZE) | (hash[i] & 0xff);
        }
        return first;
    }
}
