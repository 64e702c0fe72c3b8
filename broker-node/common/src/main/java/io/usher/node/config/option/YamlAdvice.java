package io.usher.node.config.option;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.scanner.ScannerException;

/** The usual mistakes in YAML, and what to write instead. Values are never quoted, since they may be secret. */
final class YamlAdvice {

    static final String BACKSLASH = "a backslash within double quotes begins an escape sequence; put the value in"
            + " single quotes, as in 'C:\\Tools' or 'CORP\\vera'";

    /** Escapes that nobody means before a letter, and the common ones after a drive or a domain. */
    private static final Pattern UNMEANT_ESCAPE =
            Pattern.compile("\\\\[abefvLNP]\\p{L}|\\b[A-Za-z]:\\\\[nrt0_]|^\"[A-Z]++\\\\[nrt]");

    /** Texts that SnakeYAML itself writes with such escapes, as in a file from 'usher export'. */
    private static final Pattern NEEDS_ESCAPES =
            Pattern.compile(" [\\u2028\\u2029]|[\\u2028\\u2029] |[\\uFFFE\\uFFFF]");

    private static final Pattern SPECIAL_START =
            Pattern.compile("^[ -]*+(?:[\\w.-]++:\\s++)?([*@%`&!|>]|\\{\\w++}(?=\\S))");

    private static final Pattern ESCAPE_BEFORE = Pattern.compile("\\\\[xuU]?$");

    private static final int LINES_BACK = 5;

    /** What breaks the syntax where it stands, although the parser may notice it only a few lines later. */
    private static final List<Map.Entry<Pattern, String>> FOREIGN = List.of(
            Map.entry(Pattern.compile("^```"), "is a Markdown code fence; remove it"),
            Map.entry(Pattern.compile("^\\s*+//"), "is a comment with //; remove it, or begin it with #"),
            Map.entry(
                    Pattern.compile("^[ -]*+(?:[\\w.-]++:)?[\\p{Z}&&[^ ]]"),
                    "has a no-break or other unusual space, as in text from a web page; type an ordinary one"));

    private YamlAdvice() {}

    /**
     * Whether a value in double quotes looks like a Windows path or account whose backslash was taken for an escape.
     *
     * @param written its source
     */
    static boolean hasUnmeantEscape(String written, String value) {
        return UNMEANT_ESCAPE.matcher(written.replace("\\\\", "/")).find()
                && !NEEDS_ESCAPES.matcher(value).find();
    }

    /** The line of a mistake, from 0. */
    static int line(MarkedYAMLException failure) {
        return failure.getProblemMark() == null ? 0 : failure.getProblemMark().getLine();
    }

    /** What to write instead; the parser's own words for an unusual mistake. */
    static String of(MarkedYAMLException failure, String text) {
        List<String> lines = text.lines().limit(line(failure) + 1L).toList();
        String line = lines.size() > line(failure) ? lines.get(line(failure)) : "";
        return foreign(lines)
                .or(() -> advice(failure, line))
                .orElseGet(() -> failure.getProblem() + beginning(failure));
    }

    private static Optional<String> foreign(List<String> lines) {
        for (int i = Math.max(0, lines.size() - LINES_BACK); i < lines.size(); i++) {
            for (Map.Entry<Pattern, String> mistake : FOREIGN) {
                if (mistake.getKey().matcher(lines.get(i)).find()) {
                    return Optional.of("line " + (i + 1) + " " + mistake.getValue());
                }
            }
        }
        return Optional.empty();
    }

    /** Judges by the character at which the parser stopped. */
    private static Optional<String> advice(MarkedYAMLException failure, String line) {
        int column =
                failure.getProblemMark() == null ? 0 : failure.getProblemMark().getColumn();
        int stop = line.offsetByCodePoints(0, Math.min(column, line.codePointCount(0, line.length())));
        Matcher special = SPECIAL_START.matcher(line);
        if (failure instanceof ScannerException
                && ESCAPE_BEFORE.matcher(line).region(0, stop).find()) {
            return Optional.of(BACKSLASH);
        }
        if (line.startsWith("\t", stop)) {
            return Optional.of("the line is indented with a tab; indent with spaces");
        }
        if (special.find()) {
            char first = special.group(1).charAt(0);
            return Optional.of("put a value that begins with " + first + " in single quotes, as in '" + first + "...'");
        }
        if (failure.getContextMark() == null && line.startsWith(":", stop)) {
            return Optional.of("unexpected colon; put a value that contains ': ' in single quotes, indent keys of one"
                    + " level alike, and check that the line before has a space after its colon");
        }
        return Optional.empty();
    }

    /** The parser notices a missing end only lines after the beginning. */
    private static String beginning(MarkedYAMLException failure) {
        Mark begin = failure.getContextMark();
        return begin == null || begin.getLine() == line(failure)
                ? ""
                : ", " + failure.getContext() + " that begins in line " + (begin.getLine() + 1);
    }
}
