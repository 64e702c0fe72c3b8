package io.usher.node.command.system;

import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.process.ProgramErrors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Programs of the operating system, found as a shell finds them.
 *
 * @param path folders in the order in which they are searched
 */
public record SystemPrograms(List<Path> path) {
    private static final Duration TIME_LIMIT = Duration.ofMinutes(1);
    private static final int MAXIMUM_OUTPUT_BYTES = 1 << 20;

    public SystemPrograms {
        path = List.copyOf(path);
    }

    /** Those on the PATH, and those for administrators, which 'su' leaves out. */
    public static SystemPrograms of(Map<String, String> environment) {
        Stream<String> own = Stream.of(environment.getOrDefault("PATH", "").split(":"));
        return new SystemPrograms(Stream.concat(own, Stream.of("/usr/sbin", "/sbin"))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of)
                .toList());
    }

    public boolean has(String name) {
        return find(name).isPresent();
    }

    private Optional<Path> find(String name) {
        return path.stream()
                .map(folder -> folder.resolve(name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Runs a program to its end.
     *
     * @return what it printed
     * @throws CommandFailedException if it is missing or ended with another status than 0
     */
    public String run(String name, String... arguments) {
        try {
            return perform(name, arguments);
        } catch (SessionSourceException e) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "'" + name + " " + String.join(" ", arguments) + "' failed",
                    ProgramErrors.message(e),
                    "correct this and run the command again; it resumes where it stopped");
        }
    }

    /** What it printed; empty if it is missing or ended with another status than 0. */
    public Optional<String> ask(String name, String... arguments) {
        try {
            return Optional.of(perform(name, arguments));
        } catch (SessionSourceException e) {
            return Optional.empty();
        }
    }

    private String perform(String name, String... arguments) throws SessionSourceException {
        List<String> command =
                new ArrayList<>(List.of(find(name).map(Path::toString).orElse(name)));
        command.addAll(List.of(arguments));
        return new BoundedCommand(TIME_LIMIT, MAXIMUM_OUTPUT_BYTES).run(command);
    }
}
