package io.usher.node.agent.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SesmanLimitsTest {

    @Test
    void readsTheLimitAsXrdpDoes() {
        assertThat(limit("[Sessions]\nMaxSessions=50\n")).isEqualTo(50);
        assertThat(limit("[Security]\nMaxLoginRetry=4\n[sessions]\r\n  maxsessions = 7 \r\n"))
                .isEqualTo(7);
        assertThat(limit("[Sessions]\nMaxSessions=50\nMaxSessions=60\n")).isEqualTo(60);
        assertThat(limit("[Sessions]\n;MaxSessions=50\n#MaxSessions=50\n")).isZero();
        assertThat(limit("[Xvnc]\nMaxSessions=5\n")).isZero();
    }

    @Test
    void takesZeroAndNonsenseForNoLimit() {
        assertThat(limit("[Sessions]\nMaxSessions=0\n")).isZero();
        assertThat(limit("[Sessions]\nMaxSessions=many\n")).isZero();
        assertThat(limit("[Sessions]\nMaxSessions=-1\n")).isZero();
        assertThat(limit("")).isZero();
        assertThat(limit("[Sessions]\nMaxSessions=999999999\n")).isEqualTo(100_000);
    }

    @Test
    void countsTheDisplaysWhereXrdpHasALastOne() {
        assertThat(SesmanLimits.limit("[Sessions]\nMaxSessions=100\n", true)).isEqualTo(54);
        assertThat(SesmanLimits.limit("[Sessions]\nMaxSessions=40\n", true)).isEqualTo(40);
        assertThat(limit("[Sessions]\nX11DisplayOffset=20\nMaxDisplayNumber=29\n"))
                .isEqualTo(10);
    }

    private static int limit(String text) {
        return SesmanLimits.limit(text, false);
    }
}
