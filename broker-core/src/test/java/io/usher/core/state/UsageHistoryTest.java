package io.usher.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogTime;
import io.usher.core.model.pool.HourlyUse;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.UsageHistory;
import io.usher.core.state.table.UsageTable;
import io.usher.core.transcript.Stage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How full a site was, hour by hour. */
class UsageHistoryTest {

    private static final long HOUR = HourlyUse.HOUR_MILLIS;

    private final UsageTable table = new UsageTable();
    private final PoolId desks = new PoolId("desks");

    @Test
    void aLogReplaysWithoutUsageUpToLevelTwo() {
        Stage stage = Stage.empty();
        stage.tell("FoundSite id=main featureLevel=2");
        stage.tell("CreatePool id=desks");
        stage.tell("RegisterHost id=h1 pool=desks agentInstance=first endpoint=h1:3389");
        assertThat(stage.image().usage()).isEmpty();

        stage.tell("RaiseFeatureLevel level=3");
        assertThat(stage.image().usage()).isNotEmpty();
    }

    @Test
    void anHourWithoutChangesIsAsTheOneBeforeEnded() {
        change(10, desks, 5, 20);
        change(10, desks, -3, 0);
        change(13, desks, -2, -20);

        assertThat(peaks(Optional.of(desks), 14)).containsExactly("5/20", "2/20", "2/20", "2/20", "0/0");
    }

    @Test
    void thePeakOfTheSiteIsNotTheSumOfThePeaksOfItsPools() {
        change(10, desks, 5, 20);
        change(10, desks, -5, 0);
        change(10, new PoolId("lab"), 4, 10);

        assertThat(peaks(Optional.empty(), 10)).containsExactly("5/30");
    }

    @Test
    void keepsFiveWeeksOfABusyPoolAndOfAQuietOne() {
        PoolId quiet = new PoolId("quiet");
        change(0, quiet, 1, 2);
        for (int hour = 0; hour < 1_000; hour++) {
            change(hour, desks, 1, 0);
        }

        assertThat(table.of(Optional.of(desks)).changes()).hasSize(UsageHistory.HOURS);
        assertThat(peaks(Optional.of(desks), 999))
                .hasSize(840)
                .startsWith("161/0")
                .endsWith("1000/0");
        assertThat(peaks(Optional.of(quiet), 999)).hasSize(840).containsOnly("1/2");
    }

    private void change(long hour, PoolId pool, int sessions, int seats) {
        table.add(pool, sessions, seats);
        table.settle(new LogTime(hour * HOUR), true);
    }

    private List<String> peaks(Optional<PoolId> pool, long until) {
        return table.of(pool).until(new LogTime(until * HOUR)).stream()
                .map(hour -> hour.peak().sessions() + "/" + hour.peak().seats())
                .toList();
    }
}
