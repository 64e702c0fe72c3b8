package io.usher.node.http;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import io.usher.node.web.ConsoleFiles;
import io.usher.node.wire.EnumWords;
import io.usher.node.wire.Reports;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.ListAccessTotalsRequest.Grouping;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Generates the console's {@code contract.js} for the calls that its other scripts name. */
final class ConsoleContract {

    static final String FILE = "contract.js";

    private static final Pattern CALL = Pattern.compile("\"(\\w+Service/\\w+)\"");
    private static final Pattern READ = Pattern.compile("\\b(?:ask|askActivity|stream)\\(\\s*" + CALL.pattern());
    private static final List<String> READERS = List.of("admin", "operator", "auditor");
    private static final int MAX_LINE = 120;

    private ConsoleContract() {}

    /** The text of the file, given the lines of the access table: a call, then the roles that may make it. */
    static String generate(List<String> access) {
        SortedSet<String> calls = named(CALL);
        StringBuilder requests = new StringBuilder();
        for (String call : named(READ)) {
            Stream<String> fields =
                    method(call).getInputType().getFields().stream().map(field -> quoted(field.getJsonName()));
            requests.append(entry(call, "[", fields.toList(), "]"));
        }
        StringBuilder roles = new StringBuilder();
        for (String line : access) {
            List<String> words = List.of(line.split(" +"));
            if (calls.contains(words.get(0)) && !words.containsAll(READERS)) {
                Stream<String> allowed = Stream.concat(READERS.stream(), Stream.of("reporter"))
                        .filter(words::contains)
                        .map(role -> quoted("ROLE_" + role.toUpperCase(Locale.ROOT)));
                roles.append(entry(words.get(0), "[", allowed.toList(), "]"));
            }
        }
        String messages =
                messages().values().stream().map(ConsoleContract::entry).collect(joining());
        return script(
                        requests,
                        roles,
                        messages,
                        messages().values().stream()
                                .map(ConsoleContract::settings)
                                .collect(joining()))
                + reports();
    }

    private static String reports() {
        String kinds = Reports.KINDS.entrySet().stream()
                .map(report -> entry(
                        report.getKey(),
                        "[",
                        report.getValue().stream()
                                .map(kind -> quoted(kind.name()))
                                .toList(),
                        "]"))
                .collect(joining());
        String tables = Stream.of(Grouping.values())
                .filter(grouping -> grouping != Grouping.UNRECOGNIZED && grouping.getNumber() > 0)
                .map(grouping -> entry(
                        EnumWords.of(grouping),
                        "[",
                        Reports.table(grouping).stream()
                                .map(figure -> column(figure.head(), figure.field()))
                                .toList(),
                        "]"))
                .collect(joining());
        String csv = entry(
                        "events",
                        "[",
                        Reports.EVENTS.stream()
                                .map(field -> column(field.name(), field))
                                .toList(),
                        "]")
                + entry(
                        "totals",
                        "[",
                        Reports.TOTALS.stream()
                                .map(figure -> column(figure.field().name(), figure.field()))
                                .toList(),
                        "]");
        return """

                // The kinds of events in each report.
                export const REPORT_KINDS = {
                %s};

                // The columns of each table of totals, after the key: head, field and unit.
                export const TOTAL_COLUMNS = {
                %s};

                // The same for CSV.
                export const CSV_COLUMNS = {
                %s};
                """.formatted(kinds, tables, csv);
    }

    private static String column(String head, Reports.Field field) {
        return Stream.of(
                        head,
                        field.source().getJsonName(),
                        EnumWords.ofConstant(field.unit().name()))
                .map(ConsoleContract::quoted)
                .collect(joining(", ", "[", "]"));
    }

    private static String settings(Descriptor message) {
        return SettingKey.of(message).stream()
                .filter(key -> !key.declared().getLabel().isEmpty())
                .map(key -> entry(message.getName() + "." + key.field().getJsonName(), "{", declaration(key), "}"))
                .collect(joining());
    }

    private static List<String> declaration(SettingKey key) {
        Map<String, Object> parts = new LinkedHashMap<>();
        key.declared().getAllFields().forEach((part, value) -> parts.put(part.getJsonName(), value));
        parts.keySet().removeAll(List.of("key", "column", "valueName", "siteSpecific"));
        parts.put("option", key.option());
        if (!key.name().equals(key.option())) {
            parts.put("key", key.name());
        }
        if (key.field().getJavaType() == FieldDescriptor.JavaType.ENUM) {
            parts.put(
                    "constants",
                    key.field().getEnumType().getValues().stream()
                            .map(EnumValueDescriptor::getName)
                            .toList());
        }
        parts.put("comment", key.comment());
        return parts.entrySet().stream()
                .map(part -> part.getKey() + ": " + new JsonMapper().valueToTree(part.getValue()))
                .toList();
    }

    /** The responses of the console's calls and all messages within them, by name. */
    static SortedMap<String, Descriptor> messages() {
        SortedMap<String, Descriptor> messages = new TreeMap<>();
        named(CALL).forEach(call -> collect(method(call).getOutputType(), messages));
        return messages;
    }

    /** The name of a message or enum without its package. */
    static String name(String fullName) {
        return fullName.replace("usher.v1.", "");
    }

    private static void collect(Descriptor message, SortedMap<String, Descriptor> messages) {
        if (message.getFullName().startsWith("usher.") && messages.put(name(message.getFullName()), message) == null) {
            fields(message)
                    .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                    .forEach(field -> collect(field.getMessageType(), messages));
        }
    }

    /** Leaves out maps: they are objects in JSON, and {@code api.js} reads repeated fields as arrays. */
    private static Stream<FieldDescriptor> fields(Descriptor message) {
        return message.getFields().stream().filter(field -> !field.isMapField());
    }

    private static SortedSet<String> named(Pattern call) {
        return ConsoleFiles.scripts()
                .filter(script -> !script.equals(FILE))
                .flatMap(script -> call.matcher(ConsoleFiles.text(script)).results())
                .map(found -> found.group(1))
                .collect(toCollection(TreeSet::new));
    }

    private static MethodDescriptor method(String call) {
        String service = call.substring(0, call.indexOf('/'));
        try {
            FileDescriptor file = (FileDescriptor) Class.forName("io.usher.proto.v1." + service + "OuterClass")
                    .getMethod("getDescriptor")
                    .invoke(null);
            return Objects.requireNonNull(
                    file.findServiceByName(service).findMethodByName(call.substring(service.length() + 1)),
                    "the API has no call " + call);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("the API has no service " + service, e);
        }
    }

    private static String kind(FieldDescriptor field) {
        String one = switch (field.getJavaType()) {
            case STRING, ENUM, BYTE_STRING -> "text";
            case INT, LONG, FLOAT, DOUBLE -> "number";
            case BOOLEAN -> "flag";
            case MESSAGE ->
                switch (field.getMessageType().getFullName()) {
                    case "google.protobuf.Timestamp" -> "time";
                    case "google.protobuf.Duration" -> "span";
                    default -> name(field.getMessageType().getFullName());
                };
        };
        return field.isRepeated() ? one + "[]" : one;
    }

    private static String entry(Descriptor message) {
        Stream<String> fields = fields(message).map(field -> quoted(field.getJsonName()) + ": " + quoted(kind(field)));
        return entry(name(message.getFullName()), "{", fields.toList(), "}");
    }

    private static String entry(String key, String open, List<String> items, String close) {
        String start = "  " + quoted(key) + ": " + open;
        String line = start + String.join(", ", items) + close + ",";
        if (line.length() <= MAX_LINE) {
            return line + "\n";
        }
        StringBuilder text = new StringBuilder(start);
        int column = MAX_LINE;
        for (String item : items) {
            if (column + item.length() + 2 > MAX_LINE) {
                text.append("\n   ");
                column = 3;
            }
            text.append(' ').append(item).append(',');
            column += item.length() + 2;
        }
        return text + "\n  " + close + ",\n";
    }

    private static String quoted(String text) {
        return '"' + text + '"';
    }

    private static String script(CharSequence calls, CharSequence roles, CharSequence messages, CharSequence settings) {
        return """
                // Generated from the protos and the access table for the calls that the other scripts name. Do not edit:
                // run ConsoleContractTest with -Dusher.transcripts=rewrite.

                // The fields of each request that reads.
                export const CALLS = {
                %s};

                // Who may make the calls that not every reader may. Brokers decide; the page hides what they would refuse.
                export const ROLES = {
                %s};

                // The fields of each message and what they become: text, number, flag, time (milliseconds since 1970) and
                // span (seconds), both null where they are not set, or another message. Those with [] are repeated. Bytes
                // are text, in Base64. Maps are left out.
                export const MESSAGES = {
                %s};

                // The declarations of the settings that have a label, with the name of the option and the field's comment.
                export const SETTINGS = {
                %s};
                """.formatted(calls, roles, messages, settings);
    }
}
