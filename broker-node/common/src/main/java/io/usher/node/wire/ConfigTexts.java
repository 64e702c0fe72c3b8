package io.usher.node.wire;

import io.usher.proto.v1.SiteConfigValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts values of the site's configuration, secrets included, from and to messages. */
public final class ConfigTexts {

    private ConfigTexts() {}

    /** Returns the texts of each key. */
    public static Map<String, List<String>> fromProto(List<SiteConfigValue> values) {
        Map<String, List<String>> texts = new TreeMap<>();
        values.forEach(value -> texts.put(value.getKey(), value.getValuesList()));
        return texts;
    }

    /** Returns a message for each key. */
    public static List<SiteConfigValue> toProto(Map<String, List<String>> texts) {
        return texts.entrySet().stream()
                .map(entry -> SiteConfigValue.newBuilder()
                        .setKey(entry.getKey())
                        .addAllValues(entry.getValue())
                        .build())
                .toList();
    }
}
