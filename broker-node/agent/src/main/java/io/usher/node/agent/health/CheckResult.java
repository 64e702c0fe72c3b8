package io.usher.node.agent.health;

import io.usher.proto.v1.HealthProblem.Cause;
import java.util.Optional;

/**
 * The result of a check.
 *
 * @param cause empty if it passed
 * @param detail what was observed; of a failure, a clause that can stand alone
 */
public record CheckResult(Optional<Cause> cause, String detail) {

    public static CheckResult passed(String detail) {
        return new CheckResult(Optional.empty(), detail);
    }

    public static CheckResult failed(Cause cause, String detail) {
        return new CheckResult(Optional.of(cause), detail);
    }
}
