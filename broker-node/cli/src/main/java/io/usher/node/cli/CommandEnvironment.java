package io.usher.node.cli;

import java.time.Clock;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The environment, clock and terminal of a command, which tests replace.
 *
 * @param environment environment variables
 * @param clock for ages in tables
 * @param terminal for questions and colour
 */
public record CommandEnvironment(Map<String, String> environment, Clock clock, Terminal terminal) {
    public CommandEnvironment {
        environment = Map.copyOf(environment);
    }

    /** Implemented by the root command. */
    public interface Provider {
        CommandEnvironment surroundings();
    }

    /** Returns the surroundings of a command, which it gets from the root command. */
    public static CommandEnvironment of(CommandSpec command) {
        return ((Provider) command.root().userObject()).surroundings();
    }

    public static CommandEnvironment ofProcess() {
        return new CommandEnvironment(System.getenv(), Clock.systemUTC(), new ConsoleTerminal());
    }
}
