package io.usher.node.web;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Messages of the API as the JSON that Protocol Buffers define. */
public final class MessageJson {

    /** Messages of the API nest a few levels deep. */
    private static final int DEEPEST = 32;

    /** Strict, since the library of Protocol Buffers accepts the last of two equal names, and malformed JSON. */
    private static final JsonMapper STRICT = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(DEEPEST)
                            .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** In the format that the command line prints. */
    private static final JsonFormat.Printer PRINTER = JsonFormat.printer().alwaysPrintFieldsWithNoPresence();

    private MessageJson() {}

    public static String print(Message message) {
        try {
            return PRINTER.print(message);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a message of the API could not be written as JSON", e);
        }
    }

    /**
     * Reads a message.
     *
     * @param kind an empty message of the same type
     * @throws MalformedJsonException if it is not JSON in UTF-8, or has an unknown field: ignoring a mistyped field
     *     would drop a change that the caller meant to make
     */
    public static Message read(byte[] json, Message kind) {
        Message.Builder message = kind.newBuilderForType();
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(json))
                    .toString();
            if (!STRICT.readTree(text).isObject()) {
                throw invalid(
                        "expected a JSON object such as {}, found " + (text.isBlank() ? "nothing" : "other JSON"));
            }
            JsonFormat.parser().merge(text, message);
        } catch (CharacterCodingException e) {
            throw invalid("expected UTF-8, found other bytes");
        } catch (JsonProcessingException e) {
            String place = Optional.ofNullable(e.getLocation())
                    .map(found -> "line " + found.getLineNr() + ", column " + found.getColumnNr() + ": ")
                    .orElse("");
            throw invalid(place + e.getOriginalMessage());
        } catch (InvalidProtocolBufferException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
        return message.build();
    }

    private static MalformedJsonException invalid(String why) {
        return new MalformedJsonException(why);
    }
}
