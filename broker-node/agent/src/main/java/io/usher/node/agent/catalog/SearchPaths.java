package io.usher.node.agent.catalog;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where applications and programs are installed for all users. Nothing in a home directory counts.
 *
 * @param data XDG data directories, in order of precedence
 * @param programs directories with programs, in order of precedence
 */
public record SearchPaths(List<Path> data, List<Path> programs) {
    /** A login adds these to the environment; the agent's service does not get them. */
    private static final String DEFAULT_DATA =
            "/var/lib/flatpak/exports/share:/usr/local/share:/usr/share:/var/lib/snapd/desktop";

    private static final String SESSION_PATH = "/usr/local/bin:/usr/bin:/bin:/usr/local/games:/usr/games:/snap/bin";

    /** Returns the paths of a process with this environment. */
    static SearchPaths of(Map<String, String> environment) {
        String data = environment.getOrDefault("XDG_DATA_DIRS", "");
        return new SearchPaths(
                directories(data.isEmpty() ? DEFAULT_DATA : data),
                directories(environment.getOrDefault("PATH", "") + ":" + SESSION_PATH));
    }

    private static List<Path> directories(String list) {
        return Stream.of(list.split(":"))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .distinct()
                .toList();
    }

    /** Finds a program by its absolute path or its name. */
    Optional<Path> program(String name) {
        try {
            Stream<Path> candidates = name.contains("/")
                    ? Stream.of(Path.of(name)).filter(Path::isAbsolute)
                    : programs.stream().map(directory -> directory.resolve(name));
            return candidates
                    .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                    .findFirst();
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
