package io.usher.node.replication.codec;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.nio.ByteBuffer;

/**
 * Decodes messages around the rows of snapshots, and refuses those with a field that this version does not know, as
 * {@link MessageCodec} does. Only brokers write these messages, and each field once, so a field that protobuf skipped
 * shows in the size. Thread-safe.
 *
 * @param <M> the message
 */
final class KnownFields<M extends Message> {

    private final Parser<M> parser;

    KnownFields(Parser<M> parser) {
        this.parser = DiscardUnknownFieldsParser.wrap(parser);
    }

    /**
     * Decodes one message that fills the bytes.
     *
     * @param what kind of message, for the error text
     * @throws FormatException when it holds an unknown field
     * @throws InvalidProtocolBufferException when it is malformed
     */
    M read(ByteBuffer bytes, String what) throws InvalidProtocolBufferException {
        int size = bytes.remaining();
        M message = parser.parseFrom(bytes.duplicate());
        if (message.getSerializedSize() != size) {
            throw new FormatException(what + " holds something that this version does not know: " + size
                    + " bytes, of which it can read " + message.getSerializedSize()
                    + "; run a version that is at least as new as the newest broker of the site");
        }
        return message;
    }
}
