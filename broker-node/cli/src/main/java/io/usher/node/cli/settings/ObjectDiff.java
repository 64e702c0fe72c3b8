package io.usher.node.cli.settings;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.usher.node.cli.schema.Changes;
import io.usher.proto.v1.SettingsChange.Setting;
import java.util.List;
import java.util.Map;

/**
 * How a desired object differs from the one that the site has, if any.
 *
 * @param object as it is sent to the site
 * @param mask the fields that an update sends
 * @param fields the fields that differ; empty for an object that is up to date
 * @param settings their values before and after, as a settings file writes them; empty without such a file
 * @param place where a settings file has the object; empty without such a file
 * @param lines where that file has its settings, by field of the API
 */
record ObjectDiff(
        Message object,
        FieldMask mask,
        List<String> fields,
        List<Setting> settings,
        String place,
        Map<String, String> lines) {
    ObjectDiff {
        fields = List.copyOf(fields);
        settings = List.copyOf(settings);
        lines = Map.copyOf(lines);
    }

    String name() {
        return Changes.nameOf(object);
    }
}
