package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PageTextsTest {
    private static final Path TEXTS = Path.of("src/main/resources/io/usher/node/gateway/portal/pages/texts");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\w+}");

    @Test
    void everyLanguageHasEveryTextWithTheSamePlaceholders() throws IOException {
        try (Stream<Path> files = Files.list(TEXTS)) {
            List<Path> languages = files.toList();
            assertThat(languages).hasSizeGreaterThan(1);
            for (Path language : languages) {
                assertThat(placeholders(language)).as("%s", language).isEqualTo(placeholders(TEXTS.resolve("en.json")));
            }
        }
    }

    private static Map<String, List<String>> placeholders(Path file) throws IOException {
        JsonObject texts = new JsonObject(Files.readString(file));
        Map<String, List<String>> found = new TreeMap<>();
        Stream.concat(texts.stream(), texts.getJsonObject("problems").stream())
                .forEach(text -> found.put(
                        text.getKey(),
                        PLACEHOLDER
                                .matcher(text.getValue().toString())
                                .results()
                                .map(MatchResult::group)
                                .sorted()
                                .toList()));
        return found;
    }
}
