package io.usher.node.reference;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds a page in GitHub Flavored Markdown. */
final class Markdown {
    /** A code span, which stays as it is, or a character that would start markup. */
    private static final Pattern MARKUP = Pattern.compile("(`[^`]+`)|[\\\\*<~]|(?<![A-Za-z0-9])_");

    private final StringBuilder page = new StringBuilder();

    Markdown(String title) {
        page.append("<!-- Generated; do not edit. See \"The generated reference\" in broker-node/README.md. -->\n");
        heading(1, title);
    }

    Markdown heading(int level, String title) {
        return block("#".repeat(level) + " " + title);
    }

    /** Adds text that is Markdown already; nothing if it is blank. */
    Markdown block(String markdown) {
        if (!markdown.isBlank()) {
            page.append('\n').append(markdown.strip()).append('\n');
        }
        return this;
    }

    Markdown listing(String text) {
        return block("```\n" + text + "\n```");
    }

    /** Adds a table; nothing if it has no rows. */
    Markdown table(List<String> header, List<List<String>> rows) {
        if (!rows.isEmpty()) {
            page.append('\n');
            row(header);
            row(Collections.nCopies(header.size(), "---"));
            rows.forEach(this::row);
        }
        return this;
    }

    private void row(List<String> cells) {
        page.append(cells.stream()
                .map(cell -> cell.isEmpty() ? " " : " " + cell.strip().replace("|", "\\|") + " ")
                .collect(Collectors.joining("|", "|", "|\n")));
    }

    /** Converts plain text to one line of Markdown. */
    static String text(String plain) {
        return MARKUP.matcher(plain.strip().replaceAll("\\s+", " "))
                .replaceAll(found -> Matcher.quoteReplacement((found.group(1) == null ? "\\" : "") + found.group()));
    }

    static String code(String text) {
        return "`" + text + "`";
    }

    /** Returns code spans, separated by commas. */
    static String codes(List<String> texts) {
        return texts.stream().map(Markdown::code).collect(Collectors.joining(", "));
    }

    /** Links to a heading of the same page. */
    static String link(String label, String heading) {
        return "[" + label + "](#" + anchor(heading) + ")";
    }

    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_ -]", "").replace(' ', '-');
    }

    @Override
    public String toString() {
        return page.toString();
    }
}
