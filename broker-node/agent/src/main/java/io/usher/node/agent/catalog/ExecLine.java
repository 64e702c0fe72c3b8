package io.usher.node.agent.catalog;

import io.usher.node.files.ShellWords;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the Exec key of a .desktop file into the arguments for a start without files. */
final class ExecLine {
    private static final Pattern FIELD_CODE = Pattern.compile("%(.?)");
    /** In a URL, "%20" and "%c3" are percent-encoding. The specification asks for "%%20", which few authors know. */
    private static final Pattern FIELD_CODE_IN_URL = Pattern.compile("%(?!\\p{XDigit}{2})(.?)");

    private static final Pattern URL = Pattern.compile("\\p{Alpha}:\\S");

    /** Codes for files and URLs, and deprecated ones. */
    private static final Pattern EMPTY_CODE = Pattern.compile("%[fFuUdDnNvm]");
    /** Flatpak puts these around the files that it forwards. */
    private static final Set<String> FLATPAK_MARKERS = Set.of("@@", "@@u");

    private static final Set<String> ENV_UNSET = Set.of("-u", "--unset");
    /** Options of env that are one word, and have no bearing on where the program is. */
    private static final Pattern ENV_OPTION = Pattern.compile("-|--|-i|--ignore-environment|-u.+|--unset=.+");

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
                Pattern codes = URL.matcher(word).find() ? FIELD_CODE_IN_URL : FIELD_CODE;
                arguments.add(
                        codes.matcher(word).replaceAll(code -> Matcher.quoteReplacement(expand(code.group(), file))));
            }
        }
        if (arguments.isEmpty()
                || arguments.get(0).contains("=")
                || arguments.get(0).startsWith("-")) {
            throw new IllegalArgumentException("Exec names no program");
        }
        return arguments;
    }

    /** Returns the first argument and, as far as that can be told, the program that {@code env} starts. */
    static List<String> programs(List<String> arguments) {
        List<String> programs = new ArrayList<>();
        boolean hasOwnPath = false;
        Iterator<String> words = arguments.iterator();
        while (words.hasNext()) {
            String word = words.next();
            if (ENV_UNSET.contains(word) && words.hasNext()) {
                words.next();
            } else if (word.startsWith("-")) {
                if (!ENV_OPTION.matcher(word).matches()) {
                    return programs;
                }
            } else if (word.contains("=")) {
                hasOwnPath |= word.startsWith("PATH=");
            } else {
                if (!hasOwnPath || word.contains("/")) {
                    programs.add(word);
                }
                if (!word.equals("env") && !word.endsWith("/env")) {
                    return programs;
                }
            }
        }
        throw new IllegalArgumentException("Exec names no program");
    }

    private static String expand(String code, DesktopFile file) {
        return switch (code) {
            case "%%" -> "%";
            case "%c" -> file.text("Name");
            case "%k" -> file.path().toString();
            default -> {
                if (!EMPTY_CODE.matcher(code).matches()) {
                    throw new IllegalArgumentException("Exec has an unknown field code; write %% for a percent sign");
                }
                yield "";
            }
        };
    }
}
