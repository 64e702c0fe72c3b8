package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.cli.option.TokenArgument;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** A dash in place of a join token stands for standard input. */
class TokenArgumentTest {

    private static String text(String argument, String input) {
        return TokenArgument.text(
                argument, new Run.NoTerminal(), new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void onlyADashReadsTheInput() {
        assertThat(text("-", "usher_piped\n")).isEqualTo("usher_piped\n");
        assertThat(text("usher_typed", "usher_piped\n")).isEqualTo("usher_typed");
    }

    @Test
    void emptyAndLongInputIsRefusedWithoutBeingRepeated() {
        assertThatThrownBy(() -> text("-", " \n")).hasMessageContaining("found nothing");
        assertThatThrownBy(() -> text("-", "secret".repeat(1_000)))
                .hasMessageContaining("more than 4096 bytes")
                .hasMessageNotContaining("secret");
    }
}
