package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster status warns before a credential expires. */
class CredentialExpiryTest {

    @Test
    void warnsThirtyDaysAheadUntilTheCredentialIsRotated(@TempDir Path folder) throws IOException {
        try (SampleBroker broker = new SampleBroker()) {
            usher(broker, "credential create siem --role reporter --out " + folder);
            broker.sleep(Duration.ofDays(334));
            assertThat(usher(broker, "cluster status")).doesNotContain("siem");
            broker.sleep(Duration.ofDays(1));
            assertThat(usher(broker, "cluster status")).contains("credential siem expires at 2027-03-01T12:00:00Z");
            broker.sleep(Duration.ofDays(30));
            assertThat(usher(broker, "cluster status")).contains("credential siem expired at");
            usher(broker, "credential rotate siem --out " + folder);
            assertThat(usher(broker, "cluster status")).doesNotContain("siem");
        }
    }

    private static String usher(SampleBroker broker, String line) {
        Run run = Run.in(Map.of("USHER_SERVER", broker.address()), line.split(" ", -1));
        assertThat(run.exit()).as(run.err()).isZero();
        return run.out() + run.err();
    }
}
