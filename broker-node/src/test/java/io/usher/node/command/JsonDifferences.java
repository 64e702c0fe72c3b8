package io.usher.node.command;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Map;
import java.util.TreeMap;

/** Compares what a release wrote with what this build says. Fields that were added to an object do not count. */
final class JsonDifferences {

    private final Map<String, String> found = new TreeMap<>();

    /** Notes each value that differs, below a path. */
    JsonDifferences compare(String path, JsonElement written, JsonElement present) {
        if (written instanceof JsonObject before && present instanceof JsonObject after) {
            before.asMap().forEach((name, value) -> {
                if (after.has(name)) {
                    compare(path + "/" + name, value, after.get(name));
                } else {
                    found.put(path + "/" + name, "missing");
                }
            });
        } else if (written instanceof JsonArray before
                && present instanceof JsonArray after
                && before.size() == after.size()) {
            for (int i = 0; i < before.size(); i++) {
                compare(path + "/" + i, before.get(i), after.get(i));
            }
        } else if (!written.equals(present)) {
            found.put(path, present.isJsonPrimitive() ? present.getAsString() : present.toString());
        }
        return this;
    }

    /** The present value at each path that differs. */
    Map<String, String> found() {
        return found;
    }
}
