package io.usher.core.model.gateway;

import io.usher.core.model.Identifier;

/**
 * Whether a section of the site's configuration is in effect at a gateway.
 *
 * @param overridden whether the gateway's own file sets it
 * @param problem why the gateway could not apply it; empty for none
 */
public record SectionStatus(String section, boolean overridden, String problem) {
    public static final int MAX_PROBLEM = 300;

    private static final int MAX_NAME = 64;

    public SectionStatus {
        Identifier.requireText("section", section, MAX_NAME);
        Identifier.requireText("problem", problem, MAX_PROBLEM);
    }
}
