package io.usher.core.model.power;

import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Tells a clone from every other machine, past or future. It is committed before the machine is created.
 *
 * @param uuid random, in lower case
 */
public record CloneIdentity(Machine machine, String uuid) {
    private static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    public CloneIdentity {
        if (!UUID.matcher(uuid).matches()) {
            throw new IllegalArgumentException("expected a UUID in lower case");
        }
    }
}
