package io.usher.node.agent.health;

import io.usher.core.model.Identifier;
import io.usher.core.model.health.HealthProblem;
import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.proto.v1.HealthProblem.Cause;
import java.time.Duration;
import java.util.List;

/** Runs the administrator's program, which passes with exit status 0. */
final class ProgramCheck {

    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    private ProgramCheck() {}

    static HealthCheck of(List<String> program, Duration interval) {
        return new HealthCheck("health program", interval, failed("timed out"), () -> probe(program));
    }

    private static CheckResult probe(List<String> program) {
        try {
            return new BoundedCommand(HealthCheck.TIMEOUT, MAX_OUTPUT_BYTES)
                    .failureOf(program)
                    .map(ProgramCheck::failed)
                    .orElseGet(() -> CheckResult.passed(program.get(0) + " exits with 0"));
        } catch (SessionSourceException e) {
            return failed(String.valueOf(e.getMessage()));
        }
    }

    private static CheckResult failed(String why) {
        return CheckResult.failed(
                Cause.CAUSE_PROGRAM,
                Identifier.sanitizeText("the health program fails: " + why, HealthProblem.MAX_DETAIL));
    }
}
