package io.usher.node.replication.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes records as messages, and reads them. A message may hold the components of several records, one within the
 * other. Built by {@link Binder}. Thread-safe.
 */
final class MessageCodec extends ValueCodec {

    /**
     * A record whose components are fields of the message.
     *
     * @param slot where the record itself stands among the values
     * @param start where its components begin
     */
    record Part(Class<?> type, int slot, int start) {}

    /**
     * A component that is one of several types of records, each with a field of its own.
     *
     * @param slot where the component stands among the values
     */
    record Choice(int slot, boolean isOptional, Map<Class<?>, FieldCodec> fields) {}

    private static final Comparator<FieldCodec> BY_NUMBER = Comparator.comparingInt(field -> field.number);

    private final String name;
    private final int size;
    private final Part[] parts;

    /** Of the types of the parts, from the first use on: most commands are rare. */
    private volatile RecordAccess @Nullable [] accesses;

    private final FieldCodec[] always;
    private final @Nullable Choice choice;
    private final Map<Class<?>, FieldCodec[]> chosen = new HashMap<>();
    private final FieldCodec[] byNumber;

    /**
     * Joins the parts of a message.
     *
     * @param size how many values there are, the whole record at 0 included
     * @param parts outer records before inner ones
     */
    MessageCodec(String name, int size, List<Part> parts, List<FieldCodec> fields, @Nullable Choice choice) {
        super(WireFormat.WIRETYPE_LENGTH_DELIMITED);
        this.name = name;
        this.size = size;
        this.parts = parts.toArray(Part[]::new);
        this.choice = choice;
        List<FieldCodec> all = new ArrayList<>(fields);
        this.always = ordered(all);
        if (choice != null) {
            choice.fields().forEach((type, field) -> {
                all.add(field);
                List<FieldCodec> some = new ArrayList<>(fields);
                some.add(field);
                chosen.put(type, ordered(some));
            });
        }
        int highest = all.stream().mapToInt(field -> field.number).max().orElse(0);
        this.byNumber = new FieldCodec[highest + 1];
        all.forEach(field -> byNumber[field.number] = field);
    }

    private static FieldCodec[] ordered(List<FieldCodec> fields) {
        FieldCodec[] ordered = fields.toArray(FieldCodec[]::new);
        Arrays.sort(ordered, BY_NUMBER);
        return ordered;
    }

    private RecordAccess[] accesses() {
        RecordAccess[] known = accesses;
        if (known == null) {
            known = new RecordAccess[parts.length];
            for (int i = 0; i < parts.length; i++) {
                known[i] = RecordAccess.of(parts[i].type());
            }
            accesses = known;
        }
        return known;
    }

    @Override
    boolean write(Object value, boolean zeroToo, ReverseWriter out) {
        int before = out.size();
        writeContent(value, out);
        out.writeVarint(out.size() - before);
        return true;
    }

    /** Writes a message without its length. */
    void writeContent(Object value, ReverseWriter out) {
        Object[] values = new Object[size];
        values[0] = value;
        RecordAccess[] records = accesses();
        for (int i = 0; i < parts.length; i++) {
            records[i].take(values[parts[i].slot()], values, parts[i].start());
        }
        FieldCodec[] fields = fields(values);
        for (int i = fields.length - 1; i >= 0; i--) {
            fields[i].write(values[fields[i].slot], out);
        }
    }

    private FieldCodec[] fields(Object[] values) {
        if (choice == null) {
            return always;
        }
        Object value = values[choice.slot()];
        if (choice.isOptional()) {
            Optional<?> optional = (Optional<?>) value;
            if (optional.isEmpty()) {
                return always;
            }
            value = optional.get();
        }
        FieldCodec[] fields = chosen.get(value.getClass());
        if (fields == null) {
            throw new IllegalStateException("no field of " + name + " for " + value.getClass());
        }
        return fields;
    }

    @Override
    Object read(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        Object value = readContent(in);
        in.popLimit(outer);
        return value;
    }

    /**
     * Reads a message up to the end of the input.
     *
     * @throws FormatException when it holds a field that this version does not know. Protobuf would skip it: this
     *     broker would then decide without data that the others have used.
     */
    Object readContent(CodedInputStream in) throws IOException {
        @Nullable Object[] values = new Object[size];
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            FieldCodec field = number < byNumber.length ? byNumber[number] : null;
            if (field == null || field.tag != tag) {
                throw unknownField(tag, name);
            }
            field.read(in, values);
        }
        return assemble(values);
    }

    static FormatException unknownField(int tag, String message) {
        return new FormatException(message + " holds something that this version does not know: field "
                + WireFormat.getTagFieldNumber(tag)
                + "; run a version that is at least as new as the newest broker of the site");
    }

    private Object assemble(@Nullable Object[] values) {
        for (FieldCodec field : always) {
            field.complete(values);
        }
        if (choice != null && values[choice.slot()] == null) {
            if (!choice.isOptional()) {
                throw new FormatException(name + " is of a kind that this version does not know; run a version that is"
                        + " at least as new as the newest broker of the site");
            }
            values[choice.slot()] = Optional.empty();
        }
        RecordAccess[] records = accesses();
        for (int i = parts.length - 1; i >= 0; i--) {
            values[parts[i].slot()] = records[i].make(values, parts[i].start());
        }
        return values[0];
    }

    @Override
    Object zero() {
        return assemble(new Object[size]);
    }
}
