package io.usher.core.model.broker;

import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import java.util.List;

/**
 * A key of the site's configuration with its value. The core does not know what either means.
 *
 * @param values the value, or the items of a list; for a secret, the ciphertext
 * @param sealedWith id of the site key that seals a secret; empty for other values
 */
public record ConfigEntry(String key, List<String> values, String sealedWith) {
    public static final int MAX_ITEMS = 64;
    private static final int MAX_KEY = 128;

    public ConfigEntry {
        values = List.copyOf(values);
        Range.require("length of a key", key.length(), 1, MAX_KEY);
        Range.require("number of values", values.size(), 1, MAX_ITEMS);
        Identifier.requireText("id of a site key", sealedWith, MAX_KEY);
    }

    public boolean isSecret() {
        return !sealedWith.isEmpty();
    }
}
