package io.usher.node.power;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import java.util.Set;
import java.util.TreeSet;

/** A JSON object from Proxmox VE, which sends some numbers as strings and booleans as numbers. */
public record ProxmoxObject(Struct fields) {
    /** Empty if the field is missing. */
    public String text(String name) {
        Value value = fields.getFieldsOrDefault(name, Value.getDefaultInstance());
        return value.hasNumberValue() ? Long.toString((long) value.getNumberValue()) : value.getStringValue();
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
