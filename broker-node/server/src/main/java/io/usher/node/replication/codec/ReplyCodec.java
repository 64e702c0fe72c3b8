package io.usher.node.replication.codec;

import com.google.protobuf.ByteString;
import io.usher.core.command.Reply;
import io.usher.proto.internal.v1.ReplyRecord;

/** Encodes and decodes answers and refusals. */
public final class ReplyCodec {

    static final RecordCodec<Reply> CODEC = new RecordCodec<>(Reply.class, ReplyRecord.getDescriptor(), "a reply");

    private ReplyCodec() {}

    /** Encodes a reply as a {@code ReplyRecord}. */
    public static ByteString encode(Reply reply) {
        return CODEC.encode(reply);
    }

    /**
     * Decodes a {@code ReplyRecord}.
     *
     * @throws FormatException when it is malformed or of a newer version
     */
    public static Reply decode(ByteString reply) {
        return CODEC.decode(reply.newCodedInput());
    }
}
