package io.usher.node.agent.catalog;

import io.usher.node.files.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the Exec key of a .desktop file into the arguments for a start without files. */
final class ExecLine {
    private static final Pattern FIELD_CODE = Pattern.compile("%(.?)");
    /** Codes for files and URLs, and deprecated ones. */
    private static final Pattern EMPTY_CODE = Pattern.compile("%[fFuUdDnNvm]");
    /** Flatpak puts these around the files that it forwards. */
    private static final Set<String> FLATPAK_MARKERS = Set.of("@@", "@@u");

    private ExecLine() {}

    /**
     * Returns the program and its arguments.
     *
     * @throws IllegalArgumentException if the key is missing or malformed
     */
    static List<String> arguments(DesktopFile file) {
        List<String> words = ShellWords.split(file.text("Exec"));
        List<String> arguments = new ArrayList<>();
        for (String word : words) {
            if (word.equals("%i")) {
                arguments.addAll(file.text("Icon").isEmpty() ? List.of() : List.of("--icon", file.text("Icon")));
            } else if (!EMPTY_CODE.matcher(word).matches()
                    && !(FLATPAK_MARKERS.contains(word) && words.contains("--file-forwarding"))) {
                arguments.add(FIELD_CODE
                        .matcher(word)
                        .replaceAll(code -> Matcher.quoteReplacement(expand(code.group(), file))));
            }
        }
        if (arguments.isEmpty() || arguments.get(0).contains("=")) {
            throw new IllegalArgumentException("Exec names no program");
        }
        return arguments;
    }

    private static String expand(String code, DesktopFile file) {
        return switch (code) {
            case "%%" -> "%";
            case "%c" -> file.text("Name");
            case "%k" -> file.path().toString();
            default -> {
                if (!EMPTY_CODE.matcher(code).matches()) {
                    throw new IllegalArgumentException("Exec has an unknown field code");
                }
                yield "";
            }
        };
    }
}
