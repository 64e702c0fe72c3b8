package io.usher.node.api.error;

import io.grpc.Status.Code;
import io.usher.node.api.error.ErrorTable.Row;
import java.util.Map;
import java.util.Optional;

/** Entries of the error table about schedules and notification rules. */
final class ScheduleErrors {

    private ScheduleErrors() {}

    /** Returns the entries by reason, without the prefix. */
    static Map<String, Row> rows() {
        return Map.of(
                "NOTIFICATION_RULE_NOT_FOUND",
                        new Row(
                                Code.NOT_FOUND,
                                "notification rule {rule} does not exist; list the rules",
                                Optional.empty()),
                "SCHEDULE_EXISTS",
                        new Row(
                                Code.ALREADY_EXISTS,
                                "schedule {schedule} already exists; use another id or delete it",
                                Optional.empty()),
                "SCHEDULE_UNDER_WAY",
                        new Row(
                                Code.FAILED_PRECONDITION,
                                "schedule {schedule} is in progress, {steps} steps are done;"
                                        + " wait for the last one, or delete it",
                                Optional.empty()),
                "SCHEDULE_NOT_FOUND",
                        new Row(
                                Code.NOT_FOUND,
                                "schedule {schedule} does not exist; list the schedules",
                                Optional.empty()),
                "STEP_NOT_NEXT",
                        new Row(
                                Code.FAILED_PRECONDITION,
                                "step {step} of schedule {schedule} at {occurrence} is not the next one;"
                                        + " nothing is to be done",
                                Optional.empty()),
                "STEP_NOT_DUE",
                        new Row(
                                Code.FAILED_PRECONDITION,
                                "a step of schedule {schedule} is due at {expected}, it is {found}; wait",
                                Optional.empty()));
    }
}
