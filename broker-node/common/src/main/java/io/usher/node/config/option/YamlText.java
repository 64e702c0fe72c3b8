package io.usher.node.config.option;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Parses YAML into values with source locations. SnakeYAML parses; this class keeps what its binding drops: the line of
 * each value, duplicate keys, tags, and texts as they were written, so that "yes" or "1e3" stay what they are.
 */
public final class YamlText {
    /** Most levels of lists and keys within each other. */
    public static final int DEEPEST = 16;

    /** The parser's time grows with the square of a line's length. */
    public static final int MAX_LINE = 1 << 20;

    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
    private static final Pattern HARMLESS_TAG =
            Pattern.compile("tag:yaml\\.org,2002:(str|int|float|bool|null|timestamp|map|seq)");
    private static final Pattern TAB_AFTER_TEXT = Pattern.compile("(?<=\\S)[ \\t]++");

    /** Who usually writes a kind of file. */
    public enum Author {
        PERSON(1_000_000),
        /** Means every escape and line break, and may export the largest site. */
        PROGRAM(20_000_000);

        private final int maxValues;

        Author(int maxValues) {
            this.maxValues = maxValues;
        }

        /** Most values of a file, each of which takes far more memory than its text. */
        public int maxValues() {
            return maxValues;
        }
    }

    private final String text;
    private final Author author;
    private final boolean areTabsReplaced;
    private final IntFunction<ValueOrigin> places;
    private final ConfigErrors complaints = new ConfigErrors();
    private final Parser parser;
    private int values;

    // The parser counts code points, a string UTF-16 units.
    private int codePointsPassed;
    private int unitsPassed;

    private YamlText(String text, Author author, boolean areTabsReplaced, IntFunction<ValueOrigin> places) {
        this.text = text;
        this.author = author;
        this.areTabsReplaced = areTabsReplaced;
        this.places = places;
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        this.parser = new ParserImpl(new StreamReader(areTabsReplaced ? withoutTabs(text) : text), options);
    }

    /** Reads the documents of a file that are not empty. Complains about invalid YAML, and then returns none. */
    public static List<RawValue> documents(String file, String text, Author author, ConfigErrors complaints) {
        IntFunction<ValueOrigin> places = line -> new ValueOrigin(ValueOrigin.Source.FILE, file + ":" + (line + 1));
        int fitting =
                (int) text.lines().takeWhile(line -> line.length() <= MAX_LINE).count();
        if (fitting < text.lines().count()) {
            complaints.unreadable(
                    places.apply(fitting), "expected at most " + MAX_LINE + " characters in a line, found more");
            return List.of();
        }
        try {
            return parse(text, author, places, complaints);
        } catch (MarkedYAMLException e) {
            complaints.unreadable(places.apply(YamlAdvice.line(e)), "invalid YAML: " + YamlAdvice.of(e, text));
        } catch (ReaderException e) {
            String before = text.substring(0, text.indexOf(e.getCodePoint()) + 1);
            complaints.unreadable(
                    places.apply((int) before.lines().count() - 1),
                    String.format("invalid YAML: the character U+%04X is not allowed; remove it", e.getCodePoint()));
        } catch (YAMLException e) {
            complaints.unreadable(new ValueOrigin(ValueOrigin.Source.FILE, file), "invalid YAML: " + e.getMessage());
        }
        return List.of();
    }

    /** Reads a value that was given as text elsewhere than in a file; empty if it is invalid YAML. */
    public static Optional<RawValue> value(ValueOrigin place, String text) {
        ConfigErrors complaints = new ConfigErrors();
        try {
            List<RawValue> found = parse(text, Author.PERSON, line -> place, complaints);
            return complaints.isEmpty() && found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
        } catch (YAMLException e) {
            // The caller says what it expected.
            return Optional.empty();
        }
    }

    /** YAML allows a tab wherever a space separates two things, but SnakeYAML only in some of those places. */
    private static List<RawValue> parse(
            String text, Author author, IntFunction<ValueOrigin> places, ConfigErrors complaints) {
        try {
            return new YamlText(text, author, false, places).all(complaints);
        } catch (MarkedYAMLException e) {
            if (text.indexOf('\t') < 0) {
                throw e;
            }
            return new YamlText(text, author, true, places).all(complaints);
        }
    }

    private static String withoutTabs(String text) {
        return TAB_AFTER_TEXT.matcher(text).replaceAll(blanks -> " ".repeat(blanks.end() - blanks.start()));
    }

    private List<RawValue> all(ConfigErrors result) {
        List<RawValue> documents = new ArrayList<>();
        while (!parser.checkEvent(Event.ID.StreamEnd)) {
            if (parser.getEvent().is(Event.ID.DocumentStart)) {
                documents.add(next(nextPlace(), 0));
            }
        }
        result.addAll(complaints, "");
        return documents.stream().filter(YamlText::hasValue).toList();
    }

    private ValueOrigin nextPlace() {
        return places.apply(parser.peekEvent().getStartMark().getLine());
    }

    /** @param key place of the key, where people look for what stands below it */
    private RawValue next(ValueOrigin key, int depth) {
        if (depth > DEEPEST || ++values > author.maxValues()) {
            throw new YAMLException(
                    "expected at most " + author.maxValues() + " values in " + DEEPEST + " levels, found more");
        }
        ValueOrigin place = nextPlace();
        Event event = parser.getEvent();
        if (event instanceof ScalarEvent scalar) {
            return scalar(scalar, place);
        }
        if (event instanceof CollectionStartEvent start) {
            requireNoTag(start.getTag(), place);
            return event.is(Event.ID.MappingStart) ? entries(key, depth + 1) : items(key, depth + 1);
        }
        complaints.add(
                place,
                "an alias is not supported; write the value out, or put a text that begins with * in"
                        + " single quotes");
        return new RawValue.Scalar(place, "");
    }

    private RawValue.Scalar scalar(ScalarEvent event, ValueOrigin place) {
        String value = event.getValue();
        String tag = event.getTag();
        requireNoTag(tag, place);
        if (event.getAnchor() != null && event.isPlain() && value.isEmpty()) {
            complaints.add(place, "put a text that begins with & in single quotes");
        }
        String written = written(event);
        if (areTabsReplaced && written.indexOf('\t') >= 0) {
            complaints.add(place, "expected no tab within a value; write a space");
        }
        // Who writes a tag knows YAML, and means the escapes.
        if (tag == null
                && author == Author.PERSON
                && event.getScalarStyle() == ScalarStyle.DOUBLE_QUOTED
                && YamlAdvice.hasUnmeantEscape(written, value)) {
            complaints.add(place, YamlAdvice.BACKSLASH);
        }
        boolean isNull = tag == null ? event.isPlain() && NULLS.contains(value) : tag.endsWith(":null");
        boolean isBlock = event.getScalarStyle() == ScalarStyle.FOLDED || event.getScalarStyle() == ScalarStyle.LITERAL;
        // A block ends with a line break, which nobody means as a part of the value.
        String meant = isBlock && author == Author.PERSON ? value.stripTrailing() : value;
        return new RawValue.Scalar(place, isNull ? "" : meant, !event.isPlain() && !isBlock);
    }

    /** The source of a value, with its quotes and escapes. */
    private String written(ScalarEvent event) {
        int begin = text.offsetByCodePoints(unitsPassed, event.getStartMark().getIndex() - codePointsPassed);
        codePointsPassed = event.getEndMark().getIndex();
        unitsPassed = text.offsetByCodePoints(
                begin, codePointsPassed - event.getStartMark().getIndex());
        return text.substring(begin, unitsPassed);
    }

    /** The tag is not quoted: it may be the beginning of a password. */
    private void requireNoTag(@Nullable String tag, ValueOrigin place) {
        if (tag != null && !HARMLESS_TAG.matcher(tag).matches()) {
            complaints.add(
                    place,
                    "a tag such as !ENV is not supported; write the value out, or put a text that"
                            + " begins with ! in single quotes");
        }
    }

    private RawValue items(ValueOrigin place, int depth) {
        List<RawValue> items = new ArrayList<>();
        while (!parser.checkEvent(Event.ID.SequenceEnd)) {
            items.add(next(nextPlace(), depth));
        }
        parser.getEvent();
        return new RawValue.Items(place, items);
    }

    private RawValue entries(ValueOrigin whole, int depth) {
        Map<String, RawValue> entries = new LinkedHashMap<>();
        while (!parser.checkEvent(Event.ID.MappingEnd)) {
            ValueOrigin place = nextPlace();
            // A key such as null is a name like any other.
            String key = parser.peekEvent() instanceof ScalarEvent scalar ? scalar.getValue() : null;
            next(place, depth);
            RawValue value = next(place, depth);
            if (key == null) {
                complaints.add(place, "expected a word as a key, found a list or keys with values");
            } else if (hasValue(entries.get(key))) {
                complaints.add(place, key + ": is given twice; remove one");
            } else {
                entries.put(key, value);
            }
        }
        parser.getEvent();
        return new RawValue.Entries(whole, entries);
    }

    /** A section whose options are all commented out is empty, so that its name may occur again. */
    private static boolean hasValue(@Nullable RawValue earlier) {
        return earlier != null
                && !(earlier instanceof RawValue.Scalar scalar && scalar.text().isEmpty());
    }
}
