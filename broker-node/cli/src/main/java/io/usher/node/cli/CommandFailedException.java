package io.usher.node.cli;

import java.nio.file.Path;

/** A command failed for a reason that is not a failed call. */
public final class CommandFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exit;

    /**
     * Creates a failure.
     *
     * @param what what could not be done
     * @param why the cause
     * @param toDo what the user can do about it
     */
    public CommandFailedException(ExitCode exit, String what, String why, String toDo) {
        super(what + "; " + why + "; " + toDo);
        this.exit = exit;
    }

    /** Returns the failure of a command whose input file cannot be read or is damaged. */
    public static CommandFailedException unusableFile(Path file, Exception cause, String advice) {
        return new CommandFailedException(ExitCode.FAILED, "cannot use " + file, FileFailureText.of(cause), advice);
    }

    ExitCode exit() {
        return exit;
    }
}
