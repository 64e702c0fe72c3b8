package io.usher.node.cli.option;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.RawValue;
import io.usher.node.config.option.ValueOrigin;
import io.usher.node.config.option.YamlText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the YAML or JSON files that commands take, as values with source locations. JSON has its own parser, since that
 * of YAML 1.1 lacks some of its escapes and characters.
 */
public final class DocumentText {
    private final String file;
    private final JsonParser parser;
    private final ConfigErrors complaints = new ConfigErrors();

    private DocumentText(String file, JsonParser parser) {
        this.file = file;
        this.parser = parser;
    }

    /** Reads the documents of a file that are not empty. Complains about invalid syntax, and then returns none. */
    public static List<RawValue> read(String file, String text, YamlText.Author author, ConfigErrors complaints) {
        return json(file, text, author, complaints)
                .map(List::of)
                .orElseGet(() -> YamlText.documents(file, text, author, complaints));
    }

    /** Empty unless the text is one JSON object. */
    private static Optional<RawValue> json(String file, String text, YamlText.Author author, ConfigErrors complaints) {
        StreamReadConstraints limits = StreamReadConstraints.builder()
                .maxNestingDepth(YamlText.DEEPEST)
                .maxStringLength(YamlText.MAX_LINE)
                .maxTokenCount(author.maxValues())
                .build();
        try (JsonParser parser =
                JsonFactory.builder().streamReadConstraints(limits).build().createParser(text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            DocumentText reading = new DocumentText(file, parser);
            RawValue root = reading.value(reading.place());
            if (parser.nextToken() != null) {
                return Optional.empty();
            }
            complaints.addAll(reading.complaints, "");
            return Optional.of(root);
        } catch (IOException e) {
            // It may be YAML, whose parser says what is wrong otherwise.
            return Optional.empty();
        }
    }

    private ValueOrigin place() {
        return new ValueOrigin(
                ValueOrigin.Source.FILE,
                file + ":" + parser.currentTokenLocation().getLineNr());
    }

    private RawValue value(ValueOrigin place) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> entries(place);
            case START_ARRAY -> items(place);
            case VALUE_NULL -> new RawValue.Scalar(place, "");
            default -> new RawValue.Scalar(place, parser.getText(), true);
        };
    }

    private RawValue entries(ValueOrigin whole) throws IOException {
        Map<String, RawValue> entries = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String key = parser.currentName();
            ValueOrigin place = place();
            parser.nextToken();
            if (entries.putIfAbsent(key, value(place)) != null) {
                complaints.add(place, key + ": is given twice; remove one");
            }
        }
        return new RawValue.Entries(whole, entries);
    }

    private RawValue items(ValueOrigin whole) throws IOException {
        List<RawValue> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            items.add(value(place()));
        }
        return new RawValue.Items(whole, items);
    }
}
