package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.host.Host;
import io.usher.core.model.pool.HourlyUse;
import io.usher.core.model.pool.HourlyUse.Occupancy;
import io.usher.core.model.pool.PoolId;
import io.usher.core.state.SeatUse;
import io.usher.core.state.StateImage;
import java.util.Optional;

/** From level 3 on the history of each pool and of the site ends with a recount, and keeps the peak of the hour. */
final class PeaksMatchARecount implements Invariant {

    @Override
    public void check(Transition t) {

        check(t, Optional.empty());
        t.after().pools().forEach(pool -> check(t, Optional.of(pool.id())));
    }

    private static void check(Transition t, Optional<PoolId> pool) {
        Occupancy counted = Occupancy.NONE;
        for (Host host : t.after().hosts()) {
            if (pool.isEmpty() || pool.get().equals(host.pool())) {
                counted = counted.plus(
                        t.view().sessionsOn(host.id()).size(),
                        host.isUp() ? SeatUse.of(t.view(), host).seats() : 0);
            }
        }
        Occupancy earlier = present(t, t.before(), pool).peak();
        HourlyUse hour = present(t, t.after(), pool);

        assertThat(hour.last()).isEqualTo(counted);
        assertThat(hour.peak().sessions()).isEqualTo(Math.max(earlier.sessions(), counted.sessions()));
        assertThat(hour.peak().seats()).isEqualTo(Math.max(earlier.seats(), counted.seats()));
    }

    private static HourlyUse present(Transition t, StateImage image, Optional<PoolId> pool) {
        long hour = t.outcome().time().epochMillis() / HourlyUse.HOUR_MILLIS;
        return image.usage().stream()
                .filter(history -> history.pool().equals(pool))
                .map(history -> history.changes().get(history.changes().size() - 1))
                .map(latest -> latest.hour() == hour ? latest : HourlyUse.steady(hour, latest.last()))
                .findFirst()
                .orElse(HourlyUse.steady(hour, Occupancy.NONE));
    }
}
