package io.usher.node.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One of xrdp's INI files, read as xrdp reads it: names ignore case, {@code #} and {@code ;} start a comment anywhere
 * in a line, and only the first section of a name counts. Lines that are not edited stay exactly as they are.
 *
 * @param lines each with its line ending; the last may have none
 */
public record XrdpSettings(List<String> lines) {
    /** The first section of both xrdp.ini and sesman.ini. */
    public static final String GLOBALS = "Globals";

    private static final Pattern AFTER_LINE_END = Pattern.compile("(?<=\n)|(?<=\r)(?!\n)");
    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");
    private static final Pattern COMMENT = Pattern.compile("[#;]");
    private static final Pattern SECTION = Pattern.compile("\\[([^\\[\\]]*)]");

    /** Starts the comment in which {@link #override} keeps the line that it replaced. */
    private static final String REPLACED = "; Usher replaced: ";
    /** Starts the comment in which {@link #override} names a key that the file did not have. */
    private static final String ADDED = "; Usher added: ";

    /** Starts each line of a section that {@link #disable} has turned into comments. */
    private static final String DISABLED = "; Usher disabled: ";

    private static final Pattern TRUE = Pattern.compile("(?i)true|on|yes|[-+]?0*[1-9].*");

    public XrdpSettings {
        lines = List.copyOf(lines);
    }

    /** Splits the text of a file into its lines. */
    public static XrdpSettings parse(String text) {
        return new XrdpSettings(List.of(AFTER_LINE_END.split(text)));
    }

    /** Returns the text of the file. */
    public String text() {
        return String.join("", lines);
    }

    /** Returns whether the file has a section, even an empty one. */
    public boolean hasSection(String section) {
        return header(section) >= 0;
    }

    /** Returns the settings of a section, by key in lower case. The last line of a key counts. */
    public Map<String, String> section(String section) {
        Map<String, String> settings = new TreeMap<>();
        body(section).mapToObj(lines::get).forEach(line -> settings.put(key(line), value(line)));
        settings.remove("");
        return settings;
    }

    /** Returns the value of a key; empty if it is not set. */
    public Optional<String> get(String section, String key) {
        return find(section, key).map(index -> value(lines.get(index)));
    }

    /** Returns whether a key is set to one of the words that xrdp reads as true. */
    public boolean isTrue(String section, String key) {
        return get(section, key).filter(TRUE.asMatchPredicate()).isPresent();
    }

    /** Returns whether a key is set, and to anything that xrdp does not read as true. */
    public boolean isFalse(String section, String key) {
        return get(section, key).isPresent() && !isTrue(section, key);
    }

    /** Returns the names of the sections, in order. */
    public List<String> sections() {
        return lines.stream().flatMap(line -> sectionOf(line).stream()).toList();
    }

    /** Turns an existing section into comments. */
    public XrdpSettings disable(String section) {
        List<String> changed = new ArrayList<>(lines);
        IntStream.concat(IntStream.of(header(section)), body(section))
                .filter(index -> !uncommented(lines.get(index)).isBlank())
                .forEach(index -> changed.set(index, DISABLED + lines.get(index)));
        return new XrdpSettings(changed);
    }

    /** Undoes every {@link #disable}. */
    public XrdpSettings enableAll() {
        return new XrdpSettings(lines.stream()
                .map(line -> line.startsWith(DISABLED) ? line.substring(DISABLED.length()) : line)
                .toList());
    }

    /** Sets a key, or removes it if the value is empty. A new key comes first in its section. */
    public XrdpSettings with(String section, String key, Optional<String> value) {
        List<String> replacement = value.map(text -> key + "=" + text).stream().toList();
        return find(section, key)
                .map(index -> replace(index, replacement))
                .orElseGet(() -> value.isEmpty() ? this : insert(section, replacement));
    }

    /**
     * Sets a key, and keeps its former line in a comment above it. With both in one file, no interruption and no
     * replacement of the file can leave a change without the means to undo it.
     */
    public XrdpSettings override(String section, String key, String value) {
        if (get(section, key).filter(value::equalsIgnoreCase).isPresent()) {
            return this;
        }
        String setting = key + "=" + value;
        return find(section, key)
                .map(index -> replace(index, List.of(REPLACED + content(lines.get(index)), setting)))
                .orElseGet(() -> insert(section, List.of(ADDED + key, setting)));
    }

    /**
     * Undoes {@link #override}. If the key has been edited since, only the comment goes.
     *
     * @param isOurs whether a value is the one that was set
     */
    public XrdpSettings restore(String section, String key, Predicate<String> isOurs) {
        Optional<Integer> comment = body(section)
                .filter(index -> isCommentOn(lines.get(index), key))
                .boxed()
                .findFirst();
        if (comment.isEmpty()) {
            return this;
        }
        String note = content(lines.get(comment.get()));
        List<String> former = note.startsWith(REPLACED) ? List.of(note.substring(REPLACED.length())) : List.of();
        return body(section)
                .filter(index -> index > comment.get() && sets(lines.get(index), key))
                .limit(1)
                .filter(index -> isOurs.test(value(lines.get(index))))
                .mapToObj(index -> replace(index, former))
                .findFirst()
                .orElse(this)
                .replace(comment.get(), List.of());
    }

    private static boolean isCommentOn(String line, String key) {
        return content(line).equals(ADDED + key)
                || (line.startsWith(REPLACED) && sets(line.substring(REPLACED.length()), key));
    }

    private XrdpSettings insert(String section, List<String> added) {
        boolean isNew = !hasSection(section);
        int after = isNew ? lines.size() - 1 : header(section);
        List<String> replacement = new ArrayList<>(List.of(content(lines.get(after))));
        if (isNew) {
            replacement.add("[" + section + "]");
        }
        replacement.addAll(added);
        return replace(after, replacement);
    }

    /** Replaces one line by any number of them, with the line endings of the file. */
    private XrdpSettings replace(int index, List<String> replacement) {
        String old = lines.get(index);
        Matcher first = LINE_END.matcher(text());
        String ending = first.find() ? first.group() : "\n";
        List<String> changed = new ArrayList<>(lines);
        changed.set(
                index,
                replacement.isEmpty()
                        ? ""
                        : String.join(ending, replacement)
                                + old.substring(content(old).length()));
        return parse(String.join("", changed));
    }

    private Optional<Integer> find(String section, String key) {
        return body(section)
                .filter(index -> sets(lines.get(index), key))
                .boxed()
                .reduce((first, last) -> last);
    }

    private IntStream body(String section) {
        return hasSection(section)
                ? IntStream.range(header(section) + 1, lines.size())
                        .takeWhile(index -> sectionOf(lines.get(index)).isEmpty())
                : IntStream.empty();
    }

    private int header(String section) {
        return IntStream.range(0, lines.size())
                .filter(index -> sectionOf(lines.get(index))
                        .filter(section::equalsIgnoreCase)
                        .isPresent())
                .findFirst()
                .orElse(-1);
    }

    private static Optional<String> sectionOf(String line) {
        return SECTION.matcher(uncommented(line)).results().findFirst().map(found -> found.group(1));
    }

    private static boolean sets(String line, String key) {
        return key(line).equalsIgnoreCase(key);
    }

    private static String key(String line) {
        return uncommented(line).split("=", 2)[0].trim().toLowerCase(Locale.ROOT);
    }

    private static String value(String line) {
        String[] parts = uncommented(line).split("=", 2);
        return parts.length < 2 ? "" : parts[1].trim();
    }

    private static String uncommented(String line) {
        return COMMENT.split(line, 2)[0];
    }

    private static String content(String line) {
        return LINE_END.split(line, 2)[0];
    }
}
