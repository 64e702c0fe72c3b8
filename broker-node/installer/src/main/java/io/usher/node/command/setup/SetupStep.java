package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import java.util.List;
import java.util.Optional;

/** An idempotent setup step. */
public interface SetupStep {

    /** In the imperative, as in "write /etc/usher/broker.yaml". */
    String what();

    /** More lines for a dry run, such as the content of a file. */
    default List<String> details() {
        return List.of();
    }

    /**
     * Checks preconditions. All steps are checked before the first one runs.
     *
     * @throws CommandFailedException if the step cannot be taken; says what to do
     */
    default void check() {}

    /**
     * Whether the command goes on if the step fails, and reports the failure only after it has said what comes next.
     */
    default boolean isOptional() {
        return false;
    }

    /** Whether the step is already done, as after an earlier run. Called once all earlier steps are done. */
    boolean isDone();

    /**
     * Does it.
     *
     * @throws CommandFailedException if it failed; the command can be repeated
     */
    void run();

    /** After {@link #run}: why this machine could not do all of it, and what a person has to do instead. */
    default Optional<String> leftToDo() {
        return Optional.empty();
    }
}
