package io.usher.node.cli.output;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/** Messages of the API as text for programs: the JSON that Protocol Buffers define, and the same as YAML. */
final class MessageText {
    /** Fields without presence are always there, so that programs need not know the defaults. */
    private static final JsonFormat.Printer JSON = JsonFormat.printer().alwaysPrintFieldsWithNoPresence();

    private static final JsonMapper TREE = JsonMapper.builder().build();
    private static final YAMLMapper YAML = YAMLMapper.builder(
                    YAMLFactory.builder().stringQuotingChecker(new Quoting()).build())
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
            .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
            .build();

    private MessageText() {}

    /**
     * Also quotes strings that some parsers read as another type: in YAML 1.1 a time, a base-60 number such as 12:30,
     * or '='; in YAML 1.2 a number such as 0o17, or a date without leading zeros.
     */
    private static final class Quoting extends StringQuotingChecker.Default {
        private static final long serialVersionUID = 1L;

        private static final Resolver TYPES = new Resolver();
        private static final Pattern SPECIAL = Pattern.compile(String.join(
                "|",
                "=|<<",
                "[-+]?0[oObBxX][0-9a-fA-F_]+",
                "[-+]?\\.?[0-9][0-9_]*(\\.[0-9_]*)?([eE][-+]?[0-9]+)?",
                "[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}.*"));

        @Override
        public boolean needToQuoteName(String name) {
            return super.needToQuoteName(name) || isSpecial(name);
        }

        @Override
        public boolean needToQuoteValue(String text) {
            return super.needToQuoteValue(text) || isSpecial(text);
        }

        private static boolean isSpecial(String text) {
            return SPECIAL.matcher(text).matches()
                    || !TYPES.resolve(NodeId.scalar, text, true).equals(Tag.STR);
        }
    }

    /** JSON over several lines. */
    static String json(Message message) {
        return print(JSON, message);
    }

    /** JSON of one object with the fields of both, which have none in common. */
    static String json(Message first, Message second) {
        String begin = json(first);
        String end = json(second);
        return begin.substring(0, begin.lastIndexOf('\n')) + "," + end.substring(end.indexOf('\n'));
    }

    /** JSON on one line. */
    static String jsonLine(Message message) {
        return print(JSON.omittingInsignificantWhitespace(), message);
    }

    static String jsonArray(List<? extends Message> messages) {
        return messages.stream().map(MessageText::json).collect(Collectors.joining(", ", "[", "]"));
    }

    static String yaml(Message message) {
        return yamlOf(json(message));
    }

    static String yaml(Message first, Message second) {
        return yamlOf(json(first, second));
    }

    static String yamlArray(List<? extends Message> messages) {
        return yamlOf(jsonArray(messages));
    }

    private static String yamlOf(String json) {
        try {
            JsonNode tree = TREE.readTree(json);
            return YAML.writeValueAsString(tree).stripTrailing();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("JSON of a message could not be written as YAML", e);
        }
    }

    private static String print(JsonFormat.Printer printer, Message message) {
        try {
            return printer.print(message);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(
                    "expected a message without Any, found "
                            + message.getDescriptorForType().getFullName(),
                    e);
        }
    }
}
