package io.usher.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What a seed plans. */
class CampaignTest {
    @Test
    void aSeedDeterminesTheSteps() {
        assertThat(Campaign.plan(7)).isEqualTo(Campaign.plan(7)).isNotEqualTo(Campaign.plan(8));
    }

    @Test
    void aRoundBeginsWithEachFaultOnce() {
        assertThat(Campaign.plan(7).subList(0, Fault.values().length))
                .extracting(Step::fault)
                .containsExactlyInAnyOrder(Fault.values());
    }

    /** Raft promises nothing if a second broker fails while one has lost what it had synced. */
    @Test
    void aRollbackIsNeverCombinedWithAnotherFault() {
        List<Step> combined = LongStream.range(0, 100)
                .mapToObj(Campaign::plan)
                .flatMap(List::stream)
                .filter(step -> step.second().isPresent())
                .toList();

        assertThat(combined).isNotEmpty().extracting(Step::fault).doesNotContain(Fault.ROLLBACK);
        assertThat(combined).extracting(step -> step.second().orElseThrow()).doesNotContain(Fault.ROLLBACK);
    }
}
