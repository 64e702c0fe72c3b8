package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The steps of a command in their order. A repeated command goes on where the last one stopped, since each step finds
 * out by itself whether it is done.
 */
public record SetupPlan(List<SetupStep> steps) {
    public SetupPlan {
        steps = List.copyOf(steps);
    }

    /** Shows what the command would do, and changes nothing. */
    void show(PrintWriter out) {
        steps.forEach(SetupStep::check);
        for (SetupStep step : steps) {
            out.println("would " + step.what() + (step.details().isEmpty() ? "" : ":"));
            step.details().forEach(line -> out.println(line.isEmpty() ? "" : "    " + line));
        }
        out.flush();
    }

    /** Takes the steps that are left, and says so of each. Returns the first failure of an optional one. */
    Optional<CommandFailedException> carryOut(PrintWriter out) {
        steps.forEach(SetupStep::check);
        List<CommandFailedException> failures = new ArrayList<>();
        for (SetupStep step : steps) {
            String what = step.what();
            try {
                boolean isDone = step.isDone();
                if (!isDone) {
                    step.run();
                }
                out.println(step.leftToDo()
                        .map(rest -> "to do  " + what + ": " + rest)
                        .orElse((isDone ? "as is  " : "done   ") + what));
            } catch (CommandFailedException e) {
                if (!step.isOptional()) {
                    throw e;
                }
                failures.add(e);
                out.println("failed " + what);
            }
            out.flush();
        }
        return failures.stream().findFirst();
    }
}
