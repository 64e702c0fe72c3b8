package io.usher.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.usher.node.testing.SourceTree;
import io.usher.node.web.ConsoleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The console's description of the API is up to date, and it has a word for every value that it shows. */
class ConsoleContractTest {

    private static final Path ACCESS = Path.of("src/test/resources/io/usher/node/api/access.txt");
    private static final Path CONTRACT = SourceTree.resolve(
                    "broker-node/web/src/main/resources/io/usher/node/web/console")
            .resolve(ConsoleContract.FILE);

    private static final Pattern WORDS =
            Pattern.compile("export const WORDS = (\\{.*?^});", Pattern.DOTALL | Pattern.MULTILINE);

    @Test
    void hasTheGeneratedContract() throws IOException {
        String generated = ConsoleContract.generate(Files.readAllLines(ACCESS));
        if (System.getProperty("usher.transcripts", "compare").equals("rewrite")) {
            Files.writeString(CONTRACT, generated);
        }

        assertThat(CONTRACT)
                .as("if it is stale, run this test with -Dusher.transcripts=rewrite")
                .hasContent(generated);
    }

    @Test
    void hasAWordForEveryValue() throws IOException {
        Map<String, List<String>> enums = new HashMap<>();
        ConsoleContract.messages().values().stream()
                .flatMap(message -> message.getFields().stream())
                .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.ENUM)
                .map(FieldDescriptor::getEnumType)
                .forEach(type -> enums.put(
                        ConsoleContract.name(type.getFullName()),
                        type.getValues().stream()
                                .map(EnumValueDescriptor::getName)
                                .toList()));
        Matcher literal = WORDS.matcher(ConsoleFiles.text("words.js"));
        assertThat(literal.find()).as("WORDS in words.js").isTrue();
        JsonNode words = new JsonMapper().readTree(literal.group(1));

        assertThat(words.properties())
                .isNotEmpty()
                .allSatisfy(type -> assertThat(type.getValue().fieldNames())
                        .toIterable()
                        .as(type.getKey())
                        .containsExactlyInAnyOrderElementsOf(enums.getOrDefault(type.getKey(), List.of())));
    }
}
