package io.usher.node.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Encodings in which editors and shells save a text. */
class SavedTextTest {
    private static final String TEXT = "user: Müller\r\nnote: 日本\r\n";

    private static byte[] saved(String mark, Charset charset, String text) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write((mark + text).getBytes(charset));
        return out.toByteArray();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
    void isReadWithAByteOrderMark(String charset) throws IOException {
        assertThat(SavedText.decode(saved("\uFEFF", Charset.forName(charset), TEXT)))
                .isEqualTo(TEXT);
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE", "UTF-16BE"})
    void isUtf8WithoutOne(Charset charset) throws IOException {
        assertThat(SavedText.decode(TEXT.getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
        assertThatThrownBy(() -> SavedText.decode(TEXT.getBytes(charset)))
                .hasMessageEndingWith("UTF-16 without a byte order mark; save it as UTF-8");
    }

    @Test
    void isRefusedInUtf16ThatWasTruncated() {
        byte[] whole = TEXT.getBytes(StandardCharsets.UTF_16);

        assertThatThrownBy(() -> SavedText.decode(Arrays.copyOf(whole, whole.length - 5)))
                .hasMessageStartingWith("line 2: the text is not valid UTF-16BE, as in a file that was truncated");
    }

    @Test
    void isRefusedInAnotherEncodingWithTheLineAndTheCause() {
        assertThatThrownBy(() -> SavedText.decode(saved("", StandardCharsets.ISO_8859_1, "a\r\nb\r\nMüller")))
                .hasMessage("line 3: the text is not valid UTF-8, as in a file saved as Latin-1, Windows-1252"
                        + " or ANSI; save it as UTF-8");
    }

    @Test
    @Timeout(30)
    void isReadFromAPipe(@TempDir Path directory) throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process writer = new ProcessBuilder("sh", "-c", "echo secret >pipe")
                .directory(directory.toFile())
                .start();
        try {
            assertThat(SavedText.read(pipe)).isEqualTo("secret\n");
        } finally {
            writer.destroy();
        }
    }

    @Test
    void isNoneInABinaryFile() {
        assertThatThrownBy(() -> SavedText.decode("PK\3\4\nsheet\0\0".getBytes(StandardCharsets.UTF_8)))
                .hasMessageStartingWith("line 2: found a zero byte, as in a binary file");
    }

    @Test
    void mayBeEmpty() throws IOException {
        assertThat(SavedText.decode()).isEmpty();
        assertThat(SavedText.decode((byte) 'a')).isEqualTo("a");
    }
}
