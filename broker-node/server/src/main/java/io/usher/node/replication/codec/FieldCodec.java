package io.usher.node.replication.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Writes one component of a record into a field, and reads it. Thread-safe. */
final class FieldCodec {

    /** How many values a component has. */
    enum Shape {
        ONE,
        OPTIONAL,
        OPTIONAL_INT,
        LIST,
        /** A list of numbers, which share one tag. */
        PACKED_LIST
    }

    final int number;
    final int tag;

    /** The component's index among the values of its message. */
    final int slot;

    private final Shape shape;
    private final ValueCodec codec;
    private final boolean hasPresence;
    private final @Nullable Object missing;

    /** Whether a message is left out where a reader assumes the same one. */
    private final boolean isOmitted;

    /**
     * Binds a component to a field.
     *
     * @param missing the component's value when the field is not there; null for what the codec says
     */
    FieldCodec(FieldDescriptor field, int slot, Shape shape, ValueCodec codec, @Nullable Object missing) {
        boolean isPacked = shape == Shape.PACKED_LIST;
        this.number = field.getNumber();
        this.tag = number << 3 | (isPacked ? WireFormat.WIRETYPE_LENGTH_DELIMITED : codec.wireType);
        this.slot = slot;
        this.shape = shape;
        this.codec = codec;
        this.hasPresence = field.hasPresence() || field.isRepeated();
        this.missing = missing;
        this.isOmitted = missing != null && codec instanceof MessageCodec;
    }

    void write(Object component, ReverseWriter out) {
        switch (shape) {
            case ONE -> {
                if (!isOmitted || !component.equals(missing)) {
                    writeOne(component, out);
                }
            }
            case OPTIONAL -> {
                Optional<?> optional = (Optional<?>) component;
                if (optional.isPresent()) {
                    writeOne(optional.get(), out);
                }
            }
            case OPTIONAL_INT -> {
                OptionalInt optional = (OptionalInt) component;
                if (optional.isPresent()) {
                    writeOne(optional.getAsInt(), out);
                }
            }
            case LIST -> {
                List<?> list = (List<?>) component;
                for (int i = list.size() - 1; i >= 0; i--) {
                    writeOne(list.get(i), out);
                }
            }
            case PACKED_LIST -> writePacked((List<?>) component, out);
        }
    }

    private void writeOne(Object value, ReverseWriter out) {
        if (codec.write(value, hasPresence, out)) {
            out.writeVarint(tag);
        }
    }

    private void writePacked(List<?> list, ReverseWriter out) {
        if (!list.isEmpty()) {
            int before = out.size();
            for (int i = list.size() - 1; i >= 0; i--) {
                codec.write(list.get(i), true, out);
            }
            out.writeVarint(out.size() - before);
            out.writeVarint(tag);
        }
    }

    /** Reads the field behind its tag. */
    void read(CodedInputStream in, @Nullable Object[] values) throws IOException {
        switch (shape) {
            case ONE -> values[slot] = codec.read(in);
            case OPTIONAL -> values[slot] = Optional.of(codec.read(in));
            case OPTIONAL_INT -> values[slot] = OptionalInt.of((int) codec.read(in));
            case LIST -> list(values).add(codec.read(in));
            case PACKED_LIST -> {
                int outer = in.pushLimit(in.readRawVarint32());
                while (!in.isAtEnd()) {
                    list(values).add(codec.read(in));
                }
                in.popLimit(outer);
            }
        }
    }

    @SuppressWarnings("unchecked") // only read() puts anything there
    private List<Object> list(@Nullable Object[] values) {
        if (values[slot] == null) {
            values[slot] = new ArrayList<>();
        }
        return (List<Object>) values[slot];
    }

    /** Completes the component when the whole message was read. */
    void complete(@Nullable Object[] values) {
        if (values[slot] == null) {
            values[slot] = missing();
        } else if (values[slot] instanceof ArrayList<?> list) {
            values[slot] = List.copyOf(list);
        }
    }

    private Object missing() {
        if (missing != null) {
            return missing;
        }
        return switch (shape) {
            case ONE -> codec.zero();
            case OPTIONAL -> Optional.empty();
            case OPTIONAL_INT -> OptionalInt.empty();
            case LIST, PACKED_LIST -> List.of();
        };
    }
}
