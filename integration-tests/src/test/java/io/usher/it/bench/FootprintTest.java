package io.usher.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FootprintTest {

    @Test
    void addsUpProcessesAndLeavesOutCountsOfSimilarNames() {
        String process = """
                Rss:              204800 kB
                Pss:              153600 kB
                Pss_Anon:         102400 kB
                Anonymous:        102400 kB
                SwapPss:           51200 kB
                """;

        assertThat(Footprint.in(process + process)).isEqualTo(new Footprint(400, 300, 200));
    }

    @Test
    void readsTheCountsOfThisKernel() {
        Footprint own = Footprint.of(List.of(ProcessHandle.current().pid()));

        assertThat(own.anonymous()).isPositive();
        assertThat(own.proportional()).isBetween(own.anonymous(), own.resident());
    }
}
