package io.usher.node.replication.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.proto.internal.v1.LogEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes and decodes entries of the log. An entry is joined from existing bytes: envelopes as they arrived, then the
 * stamp of the primary. Protobuf reads concatenated messages as one.
 */
public final class LogEntryCodec {

    private static final RecordCodec<Stamped> CODEC =
            new RecordCodec<>(Stamped.class, LogEntry.getDescriptor(), "a log entry");

    private LogEntryCodec() {}

    /**
     * The content of an entry.
     *
     * @param time stamped by the primary; not yet clamped
     * @param proposals in order of execution
     */
    public record Entry(LogTime time, List<Proposal> proposals) {

        public Entry {
            proposals = List.copyOf(proposals);
        }
    }

    /** An entry as it is written. */
    record Stamped(List<Proposal> envelopes, LogTime time, int featureLevel) {}

    /** Size of an envelope within an entry, in bytes. */
    public static int sizeInEntry(ByteString envelope) {
        return CodedOutputStream.computeBytesSize(LogEntry.ENVELOPES_FIELD_NUMBER, envelope);
    }

    /** Joins envelopes to an entry that has no stamp yet. */
    public static byte[] join(List<ByteString> envelopes) {
        int size = 0;
        for (ByteString envelope : envelopes) {
            size += sizeInEntry(envelope);
        }
        byte[] bytes = new byte[size];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            for (ByteString envelope : envelopes) {
                out.writeBytes(LogEntry.ENVELOPES_FIELD_NUMBER, envelope);
            }
            out.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException("an array of the right size was too small", e);
        }
        return bytes;
    }

    /**
     * The stamp of the primary, which follows the joined envelopes.
     *
     * @param level of the site: a broker that does not support it must not read on
     */
    public static byte[] stamp(LogTime time, FeatureLevel level) {
        return LogEntry.newBuilder()
                .setTimeMillis(time.epochMillis())
                .setFeatureLevel(level.value())
                .build()
                .toByteArray();
    }

    /**
     * Decodes an entry.
     *
     * @throws FormatException when it is malformed or of a newer version
     */
    public static Entry decode(ByteBuffer bytes) {
        byte[] content = new byte[bytes.remaining()];
        bytes.duplicate().get(content);
        // First, since a higher level is the better reason why a command is unknown.
        requireSupported(content);
        Stamped entry = CODEC.decode(CodedInputStream.newInstance(content));
        if (entry.envelopes().isEmpty()) {
            throw new FormatException("a log entry must have a command, found none");
        }
        return new Entry(entry.time(), entry.envelopes());
    }

    private static void requireSupported(byte[] entry) {
        int level = 0;
        try {
            CodedInputStream in = CodedInputStream.newInstance(entry);
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (WireFormat.getTagFieldNumber(tag) == LogEntry.FEATURE_LEVEL_FIELD_NUMBER) {
                    level = in.readInt32();
                } else {
                    in.skipField(tag);
                }
            }
        } catch (IOException e) {
            throw new FormatException("a log entry is malformed", e);
        }
        if (level < 1) {
            throw new FormatException("a log entry must have a feature level from 1, found " + level);
        }
        FeatureLevelCodec.requireSupported(level);
    }
}
