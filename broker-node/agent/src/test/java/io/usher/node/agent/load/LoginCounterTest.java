package io.usher.node.agent.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.agent.session.SessionSourceException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginCounterTest {
    private OptionalInt answer = OptionalInt.empty();

    @Test
    void followsLogindAndAssumesALoginWhileItFails(@TempDir Path run) throws IOException {
        Path sessions = run.resolve("sessions");
        try (LoginCounter counter = new LoginCounter(() -> new LoadSample(0, 0, 0, 1), this::ask, sessions)) {
            assertThat(logins(counter)).as("without logind").isZero();
            Files.createDirectory(sessions);
            assertThat(logins(counter)).as("while it fails").isOne();
            answer = OptionalInt.of(2);
            assertThat(logins(counter)).isEqualTo(2);

            answer = OptionalInt.of(0);
            assertThat(logins(counter)).as("not asked without a change").isEqualTo(2);
            Files.setLastModifiedTime(sessions, FileTime.fromMillis(0));
            assertThat(logins(counter)).isZero();
        }
    }

    private int ask() throws SessionSourceException {
        return answer.orElseThrow(() -> new SessionSourceException(SessionSourceException.Kind.UNAVAILABLE, "no bus"));
    }

    private static int logins(LoginCounter counter) throws IOException {
        counter.refresh();
        return counter.sample().logins();
    }
}
