package io.usher.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.StoredName;
import io.usher.core.model.StoredNames;
import io.usher.core.state.encoding.CanonicalEncoder;
import io.usher.core.state.encoding.RecordText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * {@code stored-names.txt} has a line for each record and enum of the state and the commands: its stored name, then
 * those of its components or constants. {@code -Dusher.transcripts=rewrite} adds new names, and never removes one.
 */
class StoredNamesTest {

    private static final Path FILE = Path.of(System.getProperty("basedir", "."), "src/test/resources/stored-names.txt");

    record Original(String first, int count) {}

    @StoredName("Original")
    record Renamed(@StoredName("first") String second, int count) {}

    @Test
    void storedNamesAreListedAndNeverChange() throws IOException {
        List<String> actual =
                StoredTypes.all().map(StoredNamesTest::line).sorted().toList();

        assertThat(Files.readAllLines(FILE))
                .filteredOn(listed -> actual.stream().noneMatch(line -> keepsNames(line, listed)))
                .as("renamed, reordered or removed; a renamed record or component needs @StoredName with its old name")
                .isEmpty();
        if (System.getProperty("usher.transcripts", "compare").equals("rewrite")) {
            Files.write(FILE, actual);
        }
        assertThat(FILE)
                .as("to add new names, run this test with -Dusher.transcripts=rewrite")
                .hasContent(String.join("\n", actual));
    }

    @Test
    void aRenamedRecordKeepsItsDigestAndAuditText() {
        Original original = new Original("a", 1);
        Renamed renamed = new Renamed("a", 1);

        assertThat(digest(renamed)).isEqualTo(digest(original));
        assertThat(RecordText.PLAIN.text(renamed)).isEqualTo(RecordText.PLAIN.text(original));
    }

    private static String line(Class<?> type) {
        // Digests depend on the order of components, but not on that of constants.
        Stream<String> members = type.isEnum()
                ? Stream.of(type.getEnumConstants())
                        .map(constant -> ((Enum<?>) constant).name())
                        .sorted()
                : StoredTypes.components(type).map(StoredNames::of);
        return Stream.concat(Stream.of(StoredNames.of(type) + ":"), members).collect(Collectors.joining(" "));
    }

    private static boolean keepsNames(String line, String listed) {
        List<String> names = List.of(listed.split(" "));
        return line.startsWith(names.get(0))
                && Stream.of(line.split(" ")).filter(names::contains).toList().equals(names);
    }

    private static byte[] digest(Record value) {
        CanonicalEncoder encoder = new CanonicalEncoder();
        encoder.write(value);
        return encoder.finish();
    }
}
