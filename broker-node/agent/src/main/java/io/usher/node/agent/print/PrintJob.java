package io.usher.node.agent.print;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A job of the printer, as {@code lpstat} lists it. */
public record PrintJob(String id, String user, long bytes) {

    /** Names from a directory may have spaces. The date follows the size after three. */
    private static final Pattern LINE = Pattern.compile("(\\S+-\\d+) +(.+?) +(\\d{1,18}) {3}\\S.*");

    /** Reads the output of {@code lpstat -o} in the C locale. */
    static List<PrintJob> parse(String listing) {
        return listing.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new PrintJob(line.group(1), line.group(2), Long.parseLong(line.group(3))))
                .toList();
    }
}
