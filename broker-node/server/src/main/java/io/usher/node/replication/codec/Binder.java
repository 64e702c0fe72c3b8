package io.usher.node.replication.codec;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import io.usher.core.command.Command;
import io.usher.core.model.LogPosition;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Builds codecs by matching the components of records with the fields of messages.
 *
 * <p>The component {@code displayName} is the field {@code display_name}. A record of one component, such as an id, is
 * written as that component. The components of a record for which the message has no field are fields of the message
 * itself. A sealed interface is a oneof with a field for each type. {@link BindingRules} has the exceptions.
 */
final class Binder {

    static final Binder SHARED = new Binder();

    private final Map<List<Object>, MessageCodec> codecs = new HashMap<>();

    /**
     * Builds the codec of a record, or of a sealed interface of records.
     *
     * @throws IllegalStateException when a component has no field, a field has no component, or their types differ
     */
    synchronized MessageCodec bind(Class<?> type, Descriptor message) {
        List<Object> key = List.of(type, message);
        MessageCodec codec = codecs.get(key);
        if (codec == null) {
            codec = new MessageBinding(this, message).bind(type);
            codecs.put(key, codec);
        }
        return codec;
    }

    /** The codec for single values of a field. */
    ValueCodec valueCodec(Class<?> type, FieldDescriptor field) {
        BindingRules.Conversion conversion = BindingRules.CONVERSIONS.get(type);
        if (conversion != null) {
            return ValueCodec.converted(
                    valueCodec(conversion.written(), field), conversion.encode(), conversion.decode());
        }
        if (type == LogPosition.class) {
            return new PositionCodec();
        }
        if (type == Command.class) {
            return new NestedCommandCodec(() -> bind(Proposal.class, field.getMessageType()));
        }
        if (isWrapper(type, field)) {
            RecordAccess access = RecordAccess.of(type);
            return ValueCodec.converted(
                    valueCodec(BindingRules.components(type)[0].getType(), field),
                    value -> {
                        Object[] content = new Object[1];
                        access.take(value, content, 0);
                        return content[0];
                    },
                    content -> access.make(new Object[] {content}, 0));
        }
        JavaType written = field.getJavaType();
        if (written == JavaType.STRING && type == String.class) {
            return ValueCodec.TEXT;
        } else if (written == JavaType.INT && type == int.class) {
            return ValueCodec.number(false, value -> (Integer) value, number -> (int) number);
        } else if (written == JavaType.LONG && type == long.class) {
            return ValueCodec.number(
                    field.getType() == FieldDescriptor.Type.FIXED64, value -> (Long) value, number -> number);
        } else if (written == JavaType.BOOLEAN && type == boolean.class) {
            return ValueCodec.number(false, value -> (Boolean) value ? 1 : 0, number -> number != 0);
        } else if (written == JavaType.ENUM && type.isEnum()) {
            return enumCodec(type.getEnumConstants(), field.getEnumType());
        } else if (written == JavaType.MESSAGE && (type.isRecord() || type.isSealed())) {
            return bind(type, field.getMessageType());
        }
        throw new IllegalStateException(field.getFullName() + " cannot hold a " + type.getName());
    }

    /** Whether a record of one component is written as that component. */
    static boolean isWrapper(Class<?> type, FieldDescriptor field) {
        return type.isRecord()
                && BindingRules.components(type).length == 1
                && (field.getJavaType() != JavaType.MESSAGE
                        || BindingRules.field(field.getMessageType(), type, BindingRules.components(type)[0]) == null);
    }

    /** Pairs {@code FOO} with {@code PREFIX_FOO}; the zero of every enum is never written. */
    @SuppressWarnings("EnumOrdinal") // only within this process; the codes are looked up by name
    private static ValueCodec enumCodec(Object[] constants, EnumDescriptor codes) {
        List<EnumValueDescriptor> values = codes.getValues();
        if (values.size() != constants.length + 1) {
            throw new IllegalStateException(
                    codes.getFullName() + " must have " + (constants.length + 1) + " values, found " + values.size());
        }
        int highest =
                values.stream().mapToInt(EnumValueDescriptor::getNumber).max().orElse(0);
        Object[] byNumber = new Object[highest + 1];
        int[] numbers = new int[constants.length];
        String prefix = BindingRules.underscored(codes.getName()).toUpperCase(Locale.ROOT) + "_";
        for (int i = 0; i < constants.length; i++) {
            EnumValueDescriptor value = codes.findValueByName(prefix + ((Enum<?>) constants[i]).name());
            if (value == null) {
                throw new IllegalStateException(codes.getFullName() + " has no value for " + constants[i]);
            }
            numbers[i] = value.getNumber();
            byNumber[value.getNumber()] = constants[i];
        }
        return ValueCodec.number(false, value -> numbers[((Enum<?>) value).ordinal()], number -> {
            Object constant = number < 0 || number > highest ? null : byNumber[(int) number];
            if (constant == null) {
                throw new FormatException("unknown code " + number + " of " + codes.getName());
            }
            return constant;
        });
    }
}
