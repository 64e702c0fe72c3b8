package io.usher.node.replication.codec;

import io.usher.core.model.broker.FeatureLevel;

/** Converts feature levels. The first is encoded as 0, since stored data of that level names none. */
final class FeatureLevelCodec {

    private FeatureLevelCodec() {}

    static int encode(FeatureLevel level) {
        return level.equals(FeatureLevel.FIRST) ? 0 : level.value();
    }

    /**
     * Decodes the level of a site.
     *
     * @throws FormatException when this release does not support it
     */
    static FeatureLevel decode(int level) {
        requireSupported(level);
        return level == 0 ? FeatureLevel.FIRST : new FeatureLevel(level);
    }

    /** Refuses a level that is higher than this release supports; the message says what to do. */
    static void requireSupported(int level) {
        int highest = FeatureLevel.highest().value();
        if (level < 0 || level > highest) {
            throw new FormatException("the site is at feature level " + level + ", this version supports 1 to "
                    + highest + "; run a version that is at least as new as the other brokers of the site");
        }
    }
}
