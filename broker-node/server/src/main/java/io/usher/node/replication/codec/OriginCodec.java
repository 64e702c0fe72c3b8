package io.usher.node.replication.codec;

import com.google.protobuf.CodedInputStream;
import io.usher.core.model.security.Origin;
import io.usher.proto.internal.v1.OriginRecord;

/** Encodes and decodes the origin of a call that a broker passes on. */
public final class OriginCodec {

    private static final RecordCodec<Origin> CODEC =
            new RecordCodec<>(Origin.class, OriginRecord.getDescriptor(), "an origin");

    private OriginCodec() {}

    /** Encodes an origin as an {@code OriginRecord}. */
    public static byte[] encode(Origin origin) {
        return CODEC.encode(origin).toByteArray();
    }

    /**
     * Decodes an {@code OriginRecord}.
     *
     * @throws FormatException when it is malformed or of a newer version
     */
    public static Origin decode(byte[] origin) {
        return CODEC.decode(CodedInputStream.newInstance(origin));
    }
}
