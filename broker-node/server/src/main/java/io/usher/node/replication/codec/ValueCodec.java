package io.usher.node.replication.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/** Writes the values of one type into a field, and reads them. Thread-safe. */
abstract class ValueCodec {

    static final ValueCodec TEXT = new Text();

    /** As {@link WireFormat} numbers them. */
    final int wireType;

    ValueCodec(int wireType) {
        this.wireType = wireType;
    }

    /**
     * Writes a value without the tag of its field, unless it is zero, false or empty.
     *
     * @param zeroToo to write it in any case
     * @return whether it was written
     */
    abstract boolean write(Object value, boolean zeroToo, ReverseWriter out);

    abstract Object read(CodedInputStream in) throws IOException;

    /**
     * The value of a field that is not there.
     *
     * @throws FormatException when there must be one
     */
    abstract Object zero();

    /** Values that are written as numbers; the type of the field says how. */
    static ValueCodec number(boolean isFixed, ToLongFunction<Object> encode, LongFunction<Object> decode) {
        return new Numeric(isFixed, encode, decode);
    }

    /** Values that are written as those of another type. */
    static ValueCodec converted(ValueCodec codec, Function<Object, Object> encode, Function<Object, Object> decode) {
        return new Converted(codec, encode, decode);
    }

    private static final class Text extends ValueCodec {

        Text() {
            super(WireFormat.WIRETYPE_LENGTH_DELIMITED);
        }

        @Override
        boolean write(Object value, boolean zeroToo, ReverseWriter out) {
            String text = (String) value;
            if (text.isEmpty() && !zeroToo) {
                return false;
            }
            out.writeText(text);
            return true;
        }

        @Override
        Object read(CodedInputStream in) throws IOException {
            return in.readStringRequireUtf8();
        }

        @Override
        Object zero() {
            return "";
        }
    }

    private static final class Numeric extends ValueCodec {

        private final ToLongFunction<Object> encode;
        private final LongFunction<Object> decode;

        Numeric(boolean isFixed, ToLongFunction<Object> encode, LongFunction<Object> decode) {
            super(isFixed ? WireFormat.WIRETYPE_FIXED64 : WireFormat.WIRETYPE_VARINT);
            this.encode = encode;
            this.decode = decode;
        }

        @Override
        boolean write(Object value, boolean zeroToo, ReverseWriter out) {
            long number = encode.applyAsLong(value);
            if (number == 0 && !zeroToo) {
                return false;
            }
            if (wireType == WireFormat.WIRETYPE_FIXED64) {
                out.writeFixed64(number);
            } else {
                out.writeVarint(number);
            }
            return true;
        }

        @Override
        Object read(CodedInputStream in) throws IOException {
            return decode.apply(wireType == WireFormat.WIRETYPE_FIXED64 ? in.readFixed64() : in.readInt64());
        }

        @Override
        Object zero() {
            return decode.apply(0);
        }
    }

    private static final class Converted extends ValueCodec {

        private final ValueCodec codec;
        private final Function<Object, Object> encode;
        private final Function<Object, Object> decode;

        Converted(ValueCodec codec, Function<Object, Object> encode, Function<Object, Object> decode) {
            super(codec.wireType);
            this.codec = codec;
            this.encode = encode;
            this.decode = decode;
        }

        @Override
        boolean write(Object value, boolean zeroToo, ReverseWriter out) {
            return codec.write(encode.apply(value), zeroToo, out);
        }

        @Override
        Object read(CodedInputStream in) throws IOException {
            return decode.apply(codec.read(in));
        }

        @Override
        Object zero() {
            return decode.apply(codec.zero());
        }
    }
}
