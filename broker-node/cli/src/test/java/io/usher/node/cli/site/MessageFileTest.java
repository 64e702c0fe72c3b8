package io.usher.node.cli.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.Pool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a command printed is read back exactly, also where a settings file would be corrected or refused. */
class MessageFileTest {
    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            description: |¶  two¶  lines¶ ~ two¶lines¶
            description: "HR\\nonly"       ~ HR¶only
            description: 1.10             ~ 1.10
            description: null             ~ ''
            {"description": "a\\/b"}       ~ a/b
            """)
    void keepsATextAsItIs(String text, String description, @TempDir Path folder) throws IOException {
        Pool.Builder pool = Pool.newBuilder();

        MessageFile.read(Files.writeString(folder.resolve("pool"), text.replace('¶', '\n')))
                .mergeInto(pool);

        assertThat(pool.getDescription()).isEqualTo(description.replace('¶', '\n'));
    }
}
