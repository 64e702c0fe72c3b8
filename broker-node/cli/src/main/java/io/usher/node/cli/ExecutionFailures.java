package io.usher.node.cli;

import io.usher.client.CallFailedException;
import io.usher.node.cli.output.ReaderGoneException;
import io.usher.node.config.option.ConfigurationException;
import java.io.PrintWriter;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Says why a command failed, and with which exit code it ends. */
public final class ExecutionFailures implements IExecutionExceptionHandler {
    @Override
    public int handleExecutionException(Exception exception, CommandLine command, ParseResult result) throws Exception {
        if (exception instanceof ParameterException) {
            throw exception;
        }
        if (exception instanceof ReaderGoneException) {
            // Not an error: 'usher watch hosts | head -3'.
            return ExitCode.OUTPUT_LOST.code();
        }
        PrintWriter err = command.getErr();
        err.println(text(exception, command));
        err.flush();
        // Shown with -vv only: a stack trace helps only people who can correct the code.
        // Not in a field, so that --help and --version do not start the logging library.
        LoggerFactory.getLogger(ExecutionFailures.class).debug("the command failed", exception);
        return exit(exception).code();
    }

    private static String text(Exception exception, CommandLine command) {
        if (exception instanceof CallFailedException failed) {
            return FailureText.of(failed.details(), namesAuthority(command));
        }
        if (exception instanceof ConfigurationException wrong) {
            return ConfigurationFailureText.of(wrong);
        }
        if (exception instanceof CommandFailedException) {
            return "error: " + exception.getMessage();
        }
        return "error: the command failed; " + exception
                + "; this is a bug in usher: run it again with -vv and report its output";
    }

    private static boolean namesAuthority(CommandLine command) {
        OptionSpec authority = command.getCommandSpec().findOption("--ca");
        return authority != null && authority.getValue() instanceof Optional<?> file && file.isPresent();
    }

    private static ExitCode exit(Exception exception) {
        if (exception instanceof CallFailedException failed) {
            return ExitCode.of(failed.details());
        }
        if (exception instanceof ConfigurationException) {
            return ExitCode.USAGE;
        }
        return exception instanceof CommandFailedException failed ? failed.exit() : ExitCode.FAILED;
    }
}
