package io.usher.node.gateway.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.gateway.directory.Directory;
import io.usher.node.gateway.directory.TestDirectory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignInChecksTest {
    private long nanos;
    private SignInMethods methods = SignInMethods.NONE;
    private final SignInChecks checks = new SignInChecks(() -> methods, new Ticker() {
        @Override
        public long read() {
            return nanos;
        }
    });

    @Test
    void findsAServerThatIsDownARejectedAccountAndAnOutage(@TempDir Path folder) throws Exception {
        try (checks;
                TestDirectory server = TestDirectory.start("127.0.0.1", folder)) {
            Directory directory =
                    new Directory(server.settings(URI.create("ldaps://127.0.0.1:1"), server.address("ldaps")));
            methods = new SignInMethods(false, Optional.of(directory), Optional.empty(), false);
            assertThat(after(Duration.ZERO)).containsExactly(ConditionType.DIRECTORY_SERVER_DOWN);

            Files.writeString(server.passwordFile(), "outdated");
            assertThat(after(Duration.ofSeconds(10))).containsExactly(ConditionType.DIRECTORY_ACCOUNT_REJECTED);
        }

        assertThat(after(Duration.ofMinutes(14)))
                .as("not tried again yet")
                .containsExactly(ConditionType.DIRECTORY_ACCOUNT_REJECTED);
        assertThat(after(Duration.ofMinutes(1))).containsExactly(ConditionType.DIRECTORY_UNAVAILABLE);
    }

    private List<ConditionType> after(Duration time) {
        nanos += time.toNanos();
        checks.checkIfDue();
        return checks.conditions().stream().map(Condition::type).toList();
    }
}
