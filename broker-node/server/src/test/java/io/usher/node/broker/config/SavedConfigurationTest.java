package io.usher.node.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.usher.node.config.option.ConfigurationException;
import io.usher.node.config.option.Sources;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as editors save them and people mistype them: each is read, or refused with one message for one mistake. */
class SavedConfigurationTest {
    private static final String FILE = "site: {id: bremen}\r\nbroker: {id: b1}\r\nstorage: {directory: /data}\r\n";

    @TempDir
    private Path directory = Path.of("");

    private ServerConfig load(byte... content) throws IOException {
        Path file = Files.write(directory.resolve("usher.yaml"), content);
        return new ServerConfiguration()
                .load(new Sources(Optional.of(file), Map.of(), Map.of()))
                .config();
    }

    private List<String> complaints(byte... content) {
        return catchThrowableOfType(ConfigurationException.class, () -> load(content)).complaints().stream()
                .map(complaint -> complaint.replace(directory + "/", ""))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void isReadInEveryEncodingThatHasAByteOrderMark(String charset) throws IOException {
        assertThat(load(("\uFEFF" + FILE).getBytes(Charset.forName(charset))).siteId())
                .isEqualTo("bremen");
    }

    @Test
    void tellsTheLineThatIsSavedInAnotherEncoding() {
        assertThat(complaints((FILE + "# für Bremen").getBytes(StandardCharsets.ISO_8859_1)))
                .singleElement()
                .asString()
                .startsWith("usher.yaml:4: the text is not valid UTF-8");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "broker: {id: b1\\nstorage: {directory: /data}|usher.yaml:2: invalid YAML: expected ',' or '}', but"
                        + " got :, while parsing a flow mapping that begins in line 1",
                "broker: b1\\nstorage: {directory: /data}|usher.yaml:1: broker: expected nested options",
                "broker: {id: b1}\\nStorage: {directory: /data}|usher.yaml:2: Storage: unknown option",
                "broker: {id: b1}\\nstorage: {directory: ~/data}|usher.yaml:2: storage.directory: expected the path of a"
                        + " directory, written out",
                "broker:\\n  id:\u00a0b1\\nstorage: {directory: /data}|usher.yaml:2: broker: expected nested options,"
                        + " such as broker.id, found 'id:<U+00A0>b1'",
                "broker: {id: b1}\\nstorage: {directory: $HOME/data}|usher.yaml:2: storage.directory: expected",
                "broker: {id: b1}\\nstorage: {directory: /data}\\nbroker.id: b2|usher.yaml:3: broker.id: is already given",
                "broker: {id: b1}\\nstorage: {directory: !ENV /data}|usher.yaml:2: a tag such as !ENV is not supported",
                "broker:\\n  id: {host}-1|usher.yaml:2: invalid YAML: put a value that begins with { in single quotes",
            })
    void hasOneMessageForOneMistake(String yaml, String complaint) {
        assertThat(complaints(yaml.replace("\\n", "\n").getBytes(StandardCharsets.UTF_8)))
                .singleElement()
                .asString()
                .startsWith(complaint);
    }

    @Test
    void refusesAnEndlessFile() {
        Sources endless = new Sources(Optional.of(Path.of("/dev/zero")), Map.of(), Map.of());

        assertThat(catchThrowableOfType(ConfigurationException.class, () -> new ServerConfiguration().load(endless))
                        .complaints())
                .containsExactly("/dev/zero: the file cannot be read: expected at most 4 MiB, found more");
    }

    @Test
    void takesTrueWithACapitalLetter() throws IOException {
        assertThat(load("broker: {id: b1}\nstorage: {directory: /data, first-start: True}"
                                .getBytes(StandardCharsets.UTF_8))
                        .storage()
                        .firstStart())
                .isTrue();
    }

    @Test
    void isAboutADirectoryThatHasATildeInItsNameWhereItSaysSo() throws IOException {
        assertThat(load("broker: {id: b1}\nstorage: {directory: ./~/data}".getBytes(StandardCharsets.UTF_8))
                        .storage()
                        .directory())
                .isEqualTo(Path.of("./~/data"));
    }
}
