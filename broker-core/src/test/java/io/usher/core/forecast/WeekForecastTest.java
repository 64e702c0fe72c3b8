package io.usher.core.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.Timetable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class WeekForecastTest {

    private static final long WEEK = OfficeWeek.MINUTES;

    @Test
    void scalingSavesHoursAndSpareSeatsSaveWaits() {
        List<WeekResult> results = forecast(policy(0, false), 4, 10, 40);
        WeekResult withSpare = forecast(policy(5, false), 4, 10, 40).get(2);

        assertThat(results).extracting(WeekResult::strategy).containsExactly(PowerStrategy.values());
        assertThat(results).extracting(WeekResult::turnedAway).containsOnly(0);
        assertThat(results.get(0).hostMinutes()).isEqualTo(4 * WEEK);
        assertThat(results.get(0).waited()).isZero();
        assertThat(results.get(1).hostMinutes()).isBetween(WEEK + 3 * 5 * 735, 2 * WEEK + 3 * 5 * 735);
        assertThat(results.get(2).hostMinutes()).isLessThan(results.get(1).hostMinutes());
        assertThat(results.get(2).longestWaitMinutes()).as("the boot time").isEqualTo(2);
        assertThat(withSpare.waited()).isLessThan(results.get(2).waited());
        assertThat(withSpare.hostMinutes()).isGreaterThan(results.get(2).hostMinutes());
    }

    @Test
    void aPoolThatIsTooSmallTurnsUsersAway() {
        WeekResult result = forecast(policy(0, false), 1, 5, 40).get(0);

        assertThat(result.turnedAway()).isBetween(result.logons() / 2, result.logons() - 25);
    }

    @Test
    void hostsThatAreResetServeAgain() {
        assertThat(forecast(policy(1, true), 5, 1, 4))
                .extracting(WeekResult::turnedAway)
                .containsOnly(0);
    }

    @Test
    void refusesABootThatWouldTimeOut() {
        assertThatThrownBy(() -> new WeekQuestion(PoolSettings.DEFAULTS, List.of(1), new OfficeWeek(1, 0), 6))
                .hasMessageContaining("start timeout of 5m, found 6 min");
    }

    private static PowerPolicy policy(int spareSeats, boolean reset) {
        return new PowerPolicy(
                false, 0, spareSeats, Duration.ofMinutes(15), Duration.ofMinutes(5), reset, false, Timetable.NONE);
    }

    private static List<WeekResult> forecast(PowerPolicy policy, int hosts, int seats, int users) {
        return WeekForecast.of(new WeekQuestion(
                PoolSettings.DEFAULTS.with(policy), Collections.nCopies(hosts, seats), new OfficeWeek(users, 1), 2));
    }
}
