package io.usher.node.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenewalReminderTest {
    @TempDir
    private Path folder;

    private final Instant start = Instant.parse("2030-01-01T00:00:00Z");
    private final Authority authority = Authority.create("ours", start, Duration.ofDays(3650));

    @Test
    void isDueInTheLastThirdOfTheCertificate() throws IOException {
        issue(0, 30);

        assertThat(isDueOnDay(0)).isFalse();
        assertThat(isDueOnDay(19)).isFalse();
        assertThat(isDueOnDay(21)).isTrue();
    }

    @Test
    void followsACertificateThatWasReplaced() throws IOException {
        issue(0, 3000);
        assertThat(isDueOnDay(2900)).as("the site did not issue it").isFalse();

        issue(0, 30);
        assertThat(isDueOnDay(21)).isTrue();

        issue(21, 30);
        assertThat(isDueOnDay(22)).isFalse();
    }

    @Test
    void passesOverAFileThatWasCutOff() throws IOException {
        issue(0, 30);
        assertThat(isDueOnDay(1)).isFalse();
        String whole = Files.readString(folder.resolve("renewal"));

        for (int length = 0; length < whole.length(); length++) {
            Files.writeString(folder.resolve("renewal"), whole.substring(0, length));

            assertThat(isDueOnDay(1)).isFalse();
            assertThat(folder.resolve("renewal")).hasContent(whole);
        }
    }

    @Test
    void leavesTheDecisionToTheRenewalWhereNothingCanBeKept() throws IOException {
        issue(0, 30);
        Files.createDirectory(folder.resolve("renewal"));

        assertThat(isDueOnDay(1)).isTrue();
    }

    @Test
    void noticesACertificateThatWasCutShort() throws IOException {
        RenewalReminder reminder = new RenewalReminder(folder.resolve("client.crt"));
        issue(0, 30);
        assertThat(reminder.earlyEnd(start)).isEmpty();

        issue(0, 12);
        assertThat(reminder.earlyEnd(start)).contains(start.plus(Duration.ofDays(12)));
    }

    private void issue(int day, int days) throws IOException {
        Holder alice = new Holder("alice", List.of(), List.of());
        PemFiles.replace(
                folder.resolve("client.crt"),
                PemFiles.text(authority
                        .issue(alice, Purpose.CLIENT, start.plus(Duration.ofDays(day)), Duration.ofDays(days))
                        .certificate()));
    }

    private boolean isDueOnDay(int day) {
        return new RenewalReminder(folder.resolve("client.crt")).isDue(start.plus(Duration.ofDays(day)));
    }
}
