package io.usher.node.cli.site;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.usher.node.cli.option.DocumentText;
import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.RawValue;
import io.usher.node.config.option.YamlText;
import io.usher.node.files.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A message of the API as 'usher' prints it and people edit it: JSON or YAML. Every complaint names the line. Texts are
 * taken as they are written, so that YAML makes no number of a name.
 */
public final class MessageFile {
    /** Room for the settings of the largest site. */
    private static final int MAX_MEBIBYTES = 256;

    private final RawValue.Entries root;

    private MessageFile(RawValue.Entries root) {
        this.root = root;
    }

    /**
     * Reads a file.
     *
     * @throws IOException when it cannot be read, or is neither JSON nor YAML with keys and values; says why
     */
    public static MessageFile read(Path file) throws IOException {
        String text;
        try (InputStream stream = Files.newInputStream(file)) {
            text = SavedText.read(stream, MAX_MEBIBYTES);
        }
        ConfigErrors complaints = new ConfigErrors();
        List<RawValue> documents =
                DocumentText.read(String.valueOf(file.getFileName()), text, YamlText.Author.PROGRAM, complaints);
        if (!complaints.isEmpty()) {
            throw new IOException(complaints.texts().get(0));
        }
        if (documents.size() > 1) {
            throw new IOException(documents.get(1).place().text() + ": found a second document; remove it");
        }
        if (documents.isEmpty() || !(documents.get(0) instanceof RawValue.Entries root)) {
            throw new IOException(
                    "expected keys with values, found " + (documents.isEmpty() ? "nothing" : "something else"));
        }
        return new MessageFile(root);
    }

    /** Whether a field is there at the top. */
    public boolean has(String field) {
        return root.entries().containsKey(field);
    }

    /**
     * Reads it as a message.
     *
     * @throws IOException when it is another one; says the line and why
     */
    public void mergeInto(Message.Builder message) throws IOException {
        Optional<String> problem = merge(root, message);
        if (problem.isPresent()) {
            throw new IOException(RawValue.visible(located(root, message, problem.get())));
        }
    }

    private static Optional<String> merge(RawValue value, Message.Builder message) {
        try {
            JsonFormat.parser().merge(json(value).toString(), message);
            return Optional.empty();
        } catch (InvalidProtocolBufferException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The parser reports no location, so this finds the first field that also fails when parsed alone. */
    private static String located(RawValue.Entries object, Message.Builder type, String problem) {
        for (Map.Entry<String, RawValue> field : object.entries().entrySet()) {
            RawValue alone = new RawValue.Entries(object.place(), Map.ofEntries(field));
            Optional<String> own = merge(alone, type.getDefaultInstanceForType().newBuilderForType());
            if (own.isPresent()) {
                return within(field, type, own.get())
                        .orElse(field.getValue().place().text() + ": " + own.get());
            }
        }
        return problem;
    }

    private static Optional<String> within(Map.Entry<String, RawValue> field, Message.Builder type, String problem) {
        Optional<FieldDescriptor> descriptor = type.getDescriptorForType().getFields().stream()
                .filter(one -> one.getJsonName().equals(field.getKey())
                        || one.getName().equals(field.getKey()))
                .filter(one -> one.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                .findFirst();
        if (descriptor.isEmpty() || descriptor.get().isMapField()) {
            return Optional.empty();
        }
        for (RawValue part :
                field.getValue() instanceof RawValue.Items list ? list.items() : List.of(field.getValue())) {
            Message.Builder inner = type.newBuilderForField(descriptor.get());
            if (part instanceof RawValue.Entries object && merge(part, inner).isPresent()) {
                return Optional.of(located(object, type.newBuilderForField(descriptor.get()), problem));
            }
        }
        return Optional.empty();
    }

    private static JsonNode json(RawValue value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (value instanceof RawValue.Scalar scalar) {
            return scalar.text().isEmpty() && !scalar.isQuoted() ? nodes.nullNode() : nodes.textNode(scalar.text());
        }
        if (value instanceof RawValue.Items list) {
            return nodes.arrayNode().addAll(Lists.transform(list.items(), MessageFile::json));
        }
        return nodes.objectNode().setAll(Maps.transformValues(((RawValue.Entries) value).entries(), MessageFile::json));
    }
}
