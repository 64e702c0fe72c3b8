package io.usher.node.api.application;

import io.usher.node.files.ShellWords;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the program that a command line starts, if that can be determined without running a shell. */
final class CommandProgram {
    private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_]\\w*=.*");
    /** A name or an absolute path, without expansions and operators. */
    private static final Pattern PROGRAM =
            Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}_.+@-]*|/[\\p{L}\\p{N}_.+@/() -]+");

    private static final Set<String> PREFIXES = Set.of("env", "/usr/bin/env", "exec");
    private static final Set<String> SHELL_WORDS = Set.of(
            "alias", "case", "cd", "command", "eval", "export", "for", "if", "set", "source", "time", "trap", "ulimit",
            "umask", "unset", "until", "while");

    private CommandProgram() {}

    /** Returns the program; empty where a guess could cause a false warning. */
    static Optional<String> of(String commandLine) {
        List<String> words;
        try {
            words = ShellWords.split(commandLine);
        } catch (IllegalArgumentException e) {
            // A Windows host may accept what a POSIX shell does not.
            return Optional.empty();
        }
        boolean changesDirectory =
                words.size() > 3 && words.get(0).equals("cd") && words.get(2).equals("&&");
        return words.stream()
                .skip(changesDirectory ? 3 : 0)
                .dropWhile(word -> PREFIXES.contains(word) || isPlainAssignment(word))
                .findFirst()
                .filter(word -> PROGRAM.matcher(word).matches() && !SHELL_WORDS.contains(word));
    }

    private static boolean isPlainAssignment(String word) {
        return ASSIGNMENT.matcher(word).matches()
                && !word.startsWith("PATH=")
                && !word.contains("$(")
                && !word.contains("`");
    }
}
