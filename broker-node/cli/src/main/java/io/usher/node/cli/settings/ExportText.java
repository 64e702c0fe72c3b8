package io.usher.node.cli.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.emitter.Emitter;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ImplicitTuple;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Formats maps, lists and values as a settings file that is easy to edit. */
final class ExportText {
    private static final int WIDTH = 120;
    private static final CharMatcher SEPARATORS = CharMatcher.anyOf("\u2028\u2029");

    /** Lines that a literal block keeps as they are. */
    private static final Pattern BLOCK = Pattern.compile("(?!\\s)(?!.*( \\n|\\s\\z))[\\n\\P{C}]+", Pattern.DOTALL);

    private ExportText() {}

    static String yaml(Map<String, ?> sections) {
        if (sections.isEmpty()) {
            // An empty file is what a failed export leaves behind, and is refused.
            return "{}\n";
        }
        DumperOptions options = new DumperOptions();
        options.setWidth(WIDTH);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        StringWriter text = new StringWriter();
        Emitter emitter = new Emitter(text, options);
        try {
            for (Event event : new Yaml(options).serialize(map(sections, false))) {
                emitter.emit(withSeparatorsEscaped(event));
            }
        } catch (IOException e) {
            throw new IllegalStateException("writing to a string cannot fail", e);
        }
        return text.toString();
    }

    /**
     * Without double quotes, SnakeYAML writes Unicode's line and paragraph separators so that it cannot always read
     * them again. The tag tells 'usher apply' that their escapes are meant, and are no part of a Windows path.
     */
    private static Event withSeparatorsEscaped(Event event) {
        if (event instanceof ScalarEvent scalar && needsEscapes(scalar.getValue())) {
            ImplicitTuple withTag = new ImplicitTuple(false, false);
            return new ScalarEvent(
                    null, Tag.STR.getValue(), withTag, scalar.getValue(), null, null, ScalarStyle.DOUBLE_QUOTED);
        }
        return event;
    }

    private static boolean needsEscapes(String text) {
        return SEPARATORS.matchesAnyOf(text)
                || (text.contains("\n") && !BLOCK.matcher(text).matches());
    }

    static String json(Map<String, ?> sections) {
        try {
            return new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT).writeValueAsString(sections);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("settings consist of texts, numbers, lists and maps", e);
        }
    }

    private static Node node(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map(map, map.isEmpty());
        }
        if (value instanceof List<?> list) {
            return new SequenceNode(
                    Tag.SEQ,
                    list.stream().map(ExportText::item).toList(),
                    hasOnlyValues(list) ? FlowStyle.FLOW : FlowStyle.BLOCK);
        }
        return scalar(value);
    }

    /** List items are short, so a map with several keys goes on one line. */
    private static Node item(Object value) {
        return value instanceof Map<?, ?> map ? map(map, map.size() > 1) : node(value);
    }

    private static Node map(Map<?, ?> map, boolean isOnOneLine) {
        List<NodeTuple> tuples = map.entrySet().stream()
                .map(entry -> new NodeTuple(scalar(entry.getKey()), node(entry.getValue())))
                .toList();
        return new MappingNode(Tag.MAP, tuples, isOnOneLine ? FlowStyle.FLOW : FlowStyle.BLOCK);
    }

    private static boolean hasOnlyValues(Collection<?> values) {
        return values.stream().flatMap(Stream::of).noneMatch(value -> value instanceof Map || value instanceof List);
    }

    /** A text that would be read as something else gets quotes. */
    private static Node scalar(Object value) {
        Tag tag = value instanceof Boolean ? Tag.BOOL : value instanceof Number ? Tag.INT : Tag.STR;
        String text = value.toString();
        return new ScalarNode(tag, text, null, null, text.contains("\n") ? ScalarStyle.LITERAL : ScalarStyle.PLAIN);
    }
}
