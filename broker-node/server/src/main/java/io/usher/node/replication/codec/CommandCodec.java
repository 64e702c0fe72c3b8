package io.usher.node.replication.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.usher.proto.internal.v1.Envelope;
import java.io.IOException;

/** Encodes and decodes commands in their envelopes. A command is encoded once, by the broker that received it. */
public final class CommandCodec {

    static final RecordCodec<Proposal> CODEC = new RecordCodec<>(Proposal.class, Envelope.getDescriptor(), "a command");

    private CommandCodec() {}

    /** Encodes a command as an {@code Envelope}. */
    public static ByteString encode(Proposal proposal) {
        return CODEC.encode(proposal);
    }

    /**
     * Decodes an {@code Envelope}.
     *
     * @throws FormatException when it is malformed or of a newer version
     */
    public static Proposal decode(ByteString envelope) {
        return CODEC.decode(envelope.newCodedInput());
    }

    /**
     * Whether an {@code Envelope} holds an assignment; does not decode it.
     *
     * @throws FormatException when it is malformed
     */
    public static boolean isAssignment(ByteString envelope) {
        CodedInputStream in = envelope.newCodedInput();
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (WireFormat.getTagFieldNumber(tag) == Envelope.ASSIGN_SESSION_FIELD_NUMBER) {
                    return true;
                }
                in.skipField(tag);
            }
            return false;
        } catch (IOException e) {
            throw new FormatException("a command is malformed", e);
        }
    }
}
