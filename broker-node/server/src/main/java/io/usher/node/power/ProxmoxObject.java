package io.usher.node.power;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A JSON object from Proxmox VE, which sends some numbers as strings and booleans as numbers. */
public record ProxmoxObject(Struct fields) {
    /** Empty if the field is missing. */
    public String text(String name) {
        return text(fields.getFieldsOrDefault(name, Value.getDefaultInstance()));
    }

    private static String text(Value value) {
        return value.hasNumberValue() ? Long.toString((long) value.getNumberValue()) : value.getStringValue();
    }

    /** The items of a list; empty if the field is missing. */
    public Set<String> texts(String name) {
        return fields.getFieldsOrDefault(name, Value.getDefaultInstance()).getListValue().getValuesList().stream()
                .map(ProxmoxObject::text)
                .collect(Collectors.toSet());
    }

    public boolean isSet(String name) {
        return text(name).equals("1");
    }

    public Set<String> names() {
        return new TreeSet<>(fields.getFieldsMap().keySet());
    }

    /** Empty if the field is missing. */
    public ProxmoxObject object(String name) {
        return new ProxmoxObject(
                fields.getFieldsOrDefault(name, Value.getDefaultInstance()).getStructValue());
    }
}
