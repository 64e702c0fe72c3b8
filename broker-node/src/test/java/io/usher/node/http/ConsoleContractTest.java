package io.usher.node.http;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import io.usher.proto.v1.ActionServiceOuterClass;
import io.usher.proto.v1.ApplicationServiceOuterClass;
import io.usher.proto.v1.AuditServiceOuterClass;
import io.usher.proto.v1.BrokerServiceOuterClass;
import io.usher.proto.v1.ClusterServiceOuterClass;
import io.usher.proto.v1.DecisionServiceOuterClass;
import io.usher.proto.v1.EnrollmentServiceOuterClass;
import io.usher.proto.v1.FolderServiceOuterClass;
import io.usher.proto.v1.HostServiceOuterClass;
import io.usher.proto.v1.NotificationServiceOuterClass;
import io.usher.proto.v1.PoolServiceOuterClass;
import io.usher.proto.v1.QueueServiceOuterClass;
import io.usher.proto.v1.ResourceServiceOuterClass;
import io.usher.proto.v1.RoleServiceOuterClass;
import io.usher.proto.v1.ScheduleServiceOuterClass;
import io.usher.proto.v1.SessionServiceOuterClass;
import io.usher.proto.v1.WhatIfServiceOuterClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The console asks and reads only what the protos have, and has a word for every value that it shows. */
class ConsoleContractTest {

    private static final List<FileDescriptor> SERVICES = List.of(
            ActionServiceOuterClass.getDescriptor(),
            ApplicationServiceOuterClass.getDescriptor(),
            AuditServiceOuterClass.getDescriptor(),
            BrokerServiceOuterClass.getDescriptor(),
            ClusterServiceOuterClass.getDescriptor(),
            DecisionServiceOuterClass.getDescriptor(),
            EnrollmentServiceOuterClass.getDescriptor(),
            FolderServiceOuterClass.getDescriptor(),
            HostServiceOuterClass.getDescriptor(),
            NotificationServiceOuterClass.getDescriptor(),
            PoolServiceOuterClass.getDescriptor(),
            QueueServiceOuterClass.getDescriptor(),
            ResourceServiceOuterClass.getDescriptor(),
            RoleServiceOuterClass.getDescriptor(),
            ScheduleServiceOuterClass.getDescriptor(),
            SessionServiceOuterClass.getDescriptor(),
            WhatIfServiceOuterClass.getDescriptor());

    private static final Pattern ASKED = Pattern.compile("\\bask\\(\\s*\"([^\"]+)\"");

    private final Map<String, Descriptor> messages = new HashMap<>();
    private final Map<String, EnumDescriptor> enums = new HashMap<>();

    ConsoleContractTest() {
        SERVICES.forEach(this::add);
    }

    @Test
    void asksWithFieldsOfTheRequests() {
        literal("contract.js", "CALLS").properties().forEach(call -> {
            Set<String> known = method(call.getKey()).getInputType().getFields().stream()
                    .map(FieldDescriptor::getJsonName)
                    .collect(toSet());
            assertThat(call.getValue())
                    .as("fields of %s", call.getKey())
                    .allSatisfy(field -> assertThat(known).contains(field.asText()));
        });
    }

    @Test
    void readsFieldsOfTheAnswersAsWhatTheyAre() {
        literal("contract.js", "MESSAGES")
                .properties()
                .forEach(message -> message.getValue()
                        .properties()
                        .forEach(field -> assertThat(Objects.requireNonNull(messages.get(message.getKey()))
                                        .getFields())
                                .as("%s.%s", message.getKey(), field.getKey())
                                .anySatisfy(found -> {
                                    assertThat(found.getJsonName()).isEqualTo(field.getKey());
                                    assertThat(kind(found))
                                            .isEqualTo(field.getValue().asText());
                                })));
    }

    @Test
    void declaresEveryCallAndItsAnswer() {
        Set<String> declared = new TreeSet<>();
        literal("contract.js", "CALLS").fieldNames().forEachRemaining(declared::add);
        Set<String> asked = ConsoleFiles.scripts()
                .flatMap(script -> ASKED.matcher(ConsoleFiles.text(script)).results())
                .map((MatchResult call) -> call.group(1))
                .collect(toSet());

        assertThat(declared).isEqualTo(new TreeSet<>(asked));
        assertThat(declared)
                .allSatisfy(call -> assertThat(literal("contract.js", "MESSAGES")
                                .has(method(call).getOutputType().getName()))
                        .as("answer of %s", call)
                        .isTrue());
    }

    @Test
    void offersEachCallToTheRolesThatMayMakeIt() throws IOException {
        List<String> readers = List.of("admin", "operator", "auditor");
        Map<String, List<String>> offered = new HashMap<>();
        literal("contract.js", "CALLS").fieldNames().forEachRemaining(call -> offered.put(call, readers));
        literal("contract.js", "ROLES")
                .properties()
                .forEach(call -> offered.put(
                        call.getKey(),
                        call.getValue()
                                .valueStream()
                                .map(role -> role.asText().replace("ROLE_", "").toLowerCase(Locale.ROOT))
                                .toList()));

        Map<String, List<String>> allowed = new HashMap<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/io/usher/node/api/access.txt"))) {
            String[] words = line.split(" +");
            allowed.put(words[0], Stream.of(words).filter(readers::contains).toList());
        }

        assertThat(allowed).containsAllEntriesOf(offered);
    }

    @Test
    void hasAWordForEveryValue() {
        literal("words.js", "WORDS").properties().forEach(words -> {
            Set<String> named = new TreeSet<>();
            words.getValue().fieldNames().forEachRemaining(named::add);
            assertThat(named)
                    .as(words.getKey())
                    .isEqualTo(Objects.requireNonNull(enums.get(words.getKey())).getValues().stream()
                            .map(EnumValueDescriptor::getName)
                            .collect(toSet()));
        });
    }

    private void add(FileDescriptor file) {
        file.getMessageTypes().forEach(this::add);
        file.getEnumTypes().forEach(kind -> enums.put(name(kind.getFullName()), kind));
        file.getDependencies().stream()
                .filter(other -> other.getPackage().equals(file.getPackage()))
                .forEach(this::add);
    }

    private void add(Descriptor message) {
        messages.put(name(message.getFullName()), message);
        message.getNestedTypes().forEach(this::add);
        message.getEnumTypes().forEach(kind -> enums.put(name(kind.getFullName()), kind));
    }

    private static String name(String fullName) {
        return fullName.replace("usher.v1.", "");
    }

    private static MethodDescriptor method(String call) {
        return SERVICES.stream()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> name(method.getFullName()).replace('.', '/').equals(call))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no call " + call));
    }

    /** What the page calls the kind of a field. */
    private static String kind(FieldDescriptor field) {
        String one = switch (field.getJavaType()) {
            case STRING, ENUM, BYTE_STRING -> "text";
            case INT, LONG -> "number";
            case BOOLEAN -> "flag";
            case MESSAGE ->
                switch (field.getMessageType().getFullName()) {
                    case "google.protobuf.Timestamp" -> "time";
                    case "google.protobuf.Duration" -> "span";
                    default -> name(field.getMessageType().getFullName());
                };
            default -> "unknown to the page";
        };
        return field.isRepeated() ? one + "[]" : one;
    }

    /** An object that a script exports and that is plain JSON. */
    private static JsonNode literal(String script, String name) {
        Matcher found = Pattern.compile("export const " + name + " = (\\{.*?^});", Pattern.DOTALL | Pattern.MULTILINE)
                .matcher(ConsoleFiles.text(script));
        assertThat(found.find()).as("%s in %s", name, script).isTrue();
        try {
            return new JsonMapper().readTree(found.group(1));
        } catch (JsonProcessingException e) {
            throw new AssertionError(name + " in " + script + " is no plain JSON", e);
        }
    }
}
