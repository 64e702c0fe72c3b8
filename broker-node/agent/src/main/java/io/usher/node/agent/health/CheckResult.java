package io.usher.node.agent.health;

import io.usher.proto.v1.HealthProblem.Cause;
import io.usher.proto.v1.HealthReport;
import java.util.Optional;

/**
 * The result of a check.
 *
 * @param cause empty if it passed
 * @param detail what was observed; of a failure, a clause that can stand alone
 * @param findings the other fields of the report that it sets
 */
public record CheckResult(Optional<Cause> cause, String detail, HealthReport findings) {

    public static CheckResult passed(String detail) {
        return new CheckResult(Optional.empty(), detail, HealthReport.getDefaultInstance());
    }

    public static CheckResult failed(Cause cause, String detail) {
        return new CheckResult(Optional.of(cause), detail, HealthReport.getDefaultInstance());
    }

    CheckResult with(HealthReport found) {
        return new CheckResult(cause, detail, found);
    }
}
