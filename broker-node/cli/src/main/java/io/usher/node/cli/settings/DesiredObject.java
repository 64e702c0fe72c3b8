package io.usher.node.cli.settings;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.usher.node.config.option.ValueOrigin;
import io.usher.node.wire.SettingKey;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An object as a file wants it.
 *
 * @param name resource name, as in pools/office
 * @param identified what names it, for a kind whose objects are nothing else
 * @param values of the keys that the file has; empty for the default
 * @param doubts values that may have been meant otherwise
 * @param lines where each of the keys stands, by field of the API
 */
record DesiredObject(
        SettingsKind kind,
        String name,
        Message identified,
        Map<SettingKey, Optional<Object>> values,
        List<Doubt> doubts,
        Map<String, String> lines,
        ValueOrigin place) {
    DesiredObject {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        doubts = List.copyOf(doubts);
        lines = Map.copyOf(lines);
    }

    /**
     * A value that is valid, but probably not what its author meant. It is refused unless the site has it already, so
     * that a settings file that was once applied still applies.
     *
     * @param key the setting; empty for the whole object
     * @param text the place, the problem and what to write
     */
    record Doubt(Optional<SettingKey> key, String text) {}

    /** The object without any setting. */
    Message named() {
        FieldDescriptor field = identified.getDescriptorForType().findFieldByName("name");
        return field == null
                ? identified
                : identified.toBuilder().setField(field, name).build();
    }
}
