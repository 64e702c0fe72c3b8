package io.usher.node.wire;

import com.google.api.FieldBehavior;
import com.google.api.FieldBehaviorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.usher.proto.v1.SettingDeclaration;
import io.usher.proto.v1.SettingDeclarationOuterClass;
import io.usher.proto.v1.Site;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** A field of the API that people set, with the declaration that it has in its proto file. */
public record SettingKey(FieldDescriptor field) {

    private static final Set<String> NO_SETTINGS = Set.of("name", "etag");

    /** Returns the settings of a message, in the order of its fields. */
    public static List<SettingKey> of(Descriptor type) {
        return accepted(type).stream().filter(key -> !key.isAlwaysOn()).toList();
    }

    /** The same with those that are {@linkplain #isAlwaysOn always on}. */
    public static List<SettingKey> accepted(Descriptor type) {
        return type.getFields().stream()
                .filter(field -> !NO_SETTINGS.contains(field.getName()))
                .map(SettingKey::new)
                .filter(key -> !key.isOutputOnly() || key.declared().getCustom())
                .toList();
    }

    public SettingDeclaration declared() {
        return field.getOptions().getExtension(SettingDeclarationOuterClass.setting);
    }

    /** Returns its key in settings files. */
    public String name() {
        return declared().getKey().isEmpty()
                ? field.getName().replace('_', '-')
                : declared().getKey();
    }

    /** Returns the name of its option, without the dashes. */
    public String option() {
        return declared().getOption().isEmpty() ? name() : declared().getOption();
    }

    /** Returns the heading of the column that shows it. */
    public String column() {
        return declared().getColumn().isEmpty()
                ? name().toUpperCase(Locale.ROOT)
                : declared().getColumn();
    }

    /** Returns the comment of its field, on one line. */
    public String comment() {
        return FieldComments.of(field);
    }

    /** Whether a file may use this word for it. A list also has a name in the singular. */
    public boolean isCalled(String word) {
        String name = name();
        return word.equals(name) || (field.isRepeated() && (name.equals(word + "s") || name.equals(word + "es")));
    }

    /** Whether the pool's or the site's value applies while it is unset. For the site, inherit means the default. */
    public boolean isInherited() {
        return declared().getUnset().equals("inherit")
                && !field.getContainingType().equals(Site.getDescriptor());
    }

    /** Whether its value names another object. */
    public boolean isReference() {
        return !declared().getCollection().isEmpty();
    }

    /** Whether it is a protection that can no longer be turned off. Files and commands may still name it. */
    public boolean isAlwaysOn() {
        return declared().getAlwaysOn();
    }

    public boolean isOutputOnly() {
        return field.getOptions().getExtension(FieldBehaviorProto.fieldBehavior).contains(FieldBehavior.OUTPUT_ONLY);
    }

    /** Whether its value, or each item of it, is a message of this type. */
    public boolean holds(Descriptor type) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && field.getMessageType().equals(type);
    }

    /** Returns the value that an object has, which is {@link #unset()} for none. */
    public Object valueIn(Message object) {
        return field.hasPresence() && !object.hasField(field) ? unset() : object.getField(field);
    }

    /** Returns what stands for no value: an empty list, an empty optional, or the zero value of the field. */
    public Object unset() {
        if (field.isRepeated()) {
            return List.of();
        }
        return field.hasPresence() ? Optional.empty() : field.getDefaultValue();
    }
}
