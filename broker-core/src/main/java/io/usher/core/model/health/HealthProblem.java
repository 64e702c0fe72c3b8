package io.usher.core.model.health;

import io.usher.core.model.Identifier;

/**
 * A reason for which logons fail on a host.
 *
 * @param detail what was observed, at most {@value #MAX_DETAIL} characters
 */
public record HealthProblem(HealthCause cause, String detail) {

    public static final int MAX_DETAIL = 256;

    public HealthProblem {
        Identifier.requireText("detail of a health problem", detail, MAX_DETAIL);
    }
}
