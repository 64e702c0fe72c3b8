package io.usher.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramErrorsTest {

    @ParameterizedTest
    @ValueSource(strings = {"error=2, No such file or directory", "Exec failed, error: 2 (No such file or directory) "})
    void isTheSameOnOlderAndNewerJdks(String wording) {
        assertThat(ProgramErrors.message(new IOException("Cannot run program \"virsh\": " + wording)))
                .isEqualTo("Cannot run program \"virsh\": No such file or directory");
    }
}
