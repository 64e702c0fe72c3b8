package io.usher.node.wire;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.ProtocolMessageEnum;
import java.util.Locale;

/** The values of the API's enums as people write them. */
public final class EnumWords {
    private EnumWords() {}

    /** Such as {@code round-robin}; empty for "unspecified"; {@code unknown} for a value that a newer broker sent. */
    public static <E extends Enum<E> & ProtocolMessageEnum> String of(E value) {
        return value.name().equals("UNRECOGNIZED") ? "unknown" : of(value.getValueDescriptor());
    }

    /** The same for a value that is known by its descriptor. */
    public static String of(EnumValueDescriptor value) {
        String type = value.getType().getName();
        String name = value.getName();
        String prefix = type.replaceAll("([a-z])([A-Z])", "$1_$2").toUpperCase(Locale.ROOT) + "_";
        String word = name.startsWith(prefix) ? name.substring(prefix.length()) : name;
        return word.equals("UNSPECIFIED") ? "" : ofConstant(word);
    }

    /** Such as {@code round-robin} of {@code ROUND_ROBIN}. */
    public static String ofConstant(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
