package io.usher.node.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.api.call.AccountQuotas.Quota;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AccountQuotasTest {
    private Instant now = Instant.EPOCH;
    private final AccountQuotas quotas = new AccountQuotas(() -> now);

    @Test
    void aQuotaRefillsUpToItsBurstAlsoAfterTheClockWasSetBack() {
        assertThat(allowedAfter(Duration.ZERO)).isEqualTo(120);
        assertThat(allowedAfter(Duration.ofMinutes(1))).isEqualTo(30);
        assertThat(allowedAfter(Duration.ofDays(1))).isEqualTo(120);
        assertThat(allowedAfter(Duration.ofHours(-1))).isZero();
        assertThat(allowedAfter(Duration.ofSeconds(2))).isOne();
    }

    private long allowedAfter(Duration time) {
        now = now.plus(time);
        return IntStream.range(0, 1_000)
                .filter(i -> quotas.tryCharge(Quota.ASSIGNMENTS, "anna"))
                .count();
    }
}
