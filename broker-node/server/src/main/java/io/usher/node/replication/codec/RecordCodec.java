package io.usher.node.replication.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import java.io.IOException;

/**
 * Encodes records of one type as whole messages, and decodes them. Thread-safe.
 *
 * @param <T> the record, or a sealed interface of records
 */
final class RecordCodec<T> {

    private final Class<T> type;
    private final MessageCodec codec;
    private final String what;

    /**
     * Binds a type to a message.
     *
     * @param what an article and a noun for error texts
     */
    RecordCodec(Class<T> type, Descriptor message, String what) {
        this.type = type;
        this.codec = Binder.SHARED.bind(type, message);
        this.what = what;
    }

    ByteString encode(T value) {
        ReverseWriter out = new ReverseWriter();
        codec.writeContent(value, out);
        return out.toByteString();
    }

    /**
     * Decodes a message that fills the input.
     *
     * @throws FormatException when it is malformed or of a newer version
     */
    T decode(CodedInputStream in) {
        try {
            return type.cast(codec.readContent(in));
        } catch (IOException e) {
            throw new FormatException(what + " is malformed", e);
        } catch (IllegalArgumentException e) {
            throw new FormatException(what + " has a value out of range: " + e.getMessage(), e);
        }
    }
}
