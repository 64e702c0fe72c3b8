package io.usher.node.config.option;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Programs that a configuration names. They are started directly, not through a shell. */
public final class Programs {
    private static final int FIRST_LINE = 256;
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private Programs() {}

    /** Why a program cannot be started, and what to do; empty when no problem is known. */
    public static Optional<String> problem(String program) {
        try {
            Optional<Path> found = find(program);
            if (found.isPresent()) {
                return Files.isExecutable(found.get())
                        ? ofScript(found.get())
                        : Optional.of("user " + System.getProperty("user.name") + " may not run " + program
                                + "; if it is a program: chmod +x " + program);
            }
        } catch (InvalidPathException e) {
            // No file can have this name.
            return Optional.of("program " + program + " not found");
        }
        return Optional.of(
                BLANKS.matcher(program).find()
                        ? "program '" + program + "' not found; write a program and its arguments as a list: "
                                + list(program)
                        : "program " + program + " not found");
    }

    private static String list(String text) {
        return Arrays.stream(BLANKS.split(text.strip()))
                .map(word -> "'" + word.replace("'", "''") + "'")
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private static Optional<Path> find(String program) {
        if (program.contains("/")) {
            return Optional.of(Path.of(program)).filter(Files::isRegularFile);
        }
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Arrays.stream(path.split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** To the system, the carriage return or byte order mark of a Windows editor is a part of the first line. */
    private static Optional<String> ofScript(Path file) {
        String line;
        try (InputStream in = Files.newInputStream(file)) {
            String begin = new String(in.readNBytes(FIRST_LINE), StandardCharsets.ISO_8859_1);
            line = begin.substring(0, Math.max(0, begin.indexOf('\n')));
        } catch (IOException e) {
            // A user can have permission to run a program, but not to read it.
            return Optional.empty();
        }
        if (line.startsWith("#!") && line.endsWith("\r")) {
            return Optional.of(
                    file + " has Windows line endings and cannot be started; correct it: sed -i 's/\\r$//' " + file);
        }
        return line.startsWith("\u00ef\u00bb\u00bf#!")
                ? Optional.of(
                        file + " begins with a byte order mark and cannot be started; save it as UTF-8 without one")
                : Optional.empty();
    }
}
