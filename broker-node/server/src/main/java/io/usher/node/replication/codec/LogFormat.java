package io.usher.node.replication.codec;

import java.util.Objects;

/** The codecs of log, replies and snapshots as a whole. */
public final class LogFormat {

    private LogFormat() {}

    /**
     * Builds all codecs, which are the same for every site.
     *
     * @throws ExceptionInInitializerError when a record and its message do not fit together
     */
    public static void load() {
        Objects.requireNonNull(CommandCodec.CODEC);
        Objects.requireNonNull(ReplyCodec.CODEC);
        Objects.requireNonNull(SnapshotTables.ALL);
    }
}
