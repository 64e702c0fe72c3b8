package io.usher.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.simulation.Outage.Fault;
import io.usher.it.simulation.OutageSimulation.Result;
import io.usher.it.simulation.OutageSimulation.Strategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OutageSimulationTest {

    private static final long SEED = 7;

    @ParameterizedTest
    @EnumSource
    void withOneHostOfThreeBrokenNobodyFailsAndFewNotice(Fault fault) {
        Outage outage = new Outage(fault, 3, 1, 600);

        Result result = OutageSimulation.run(outage, Strategy.USHER, SEED);

        assertThat(result.failed()).isZero();
        assertThat(result.delayed()).isLessThan(outage.users() / 8);
    }

    @Test
    void leastSessionsSendsMostUsersToTheBrokenHostFirst() {
        Outage outage = new Outage(Fault.DESKTOP_CRASHES, 3, 1, 600);

        Result once = OutageSimulation.run(outage, Strategy.LEAST_SESSIONS, SEED);
        Result retried = OutageSimulation.run(outage, Strategy.LEAST_SESSIONS_WITH_RETRIES, SEED);

        assertThat(once.failed()).isGreaterThan(outage.users() / 2);
        assertThat(retried.failed()).isZero();
        assertThat(retried.delayed()).isGreaterThan(outage.users() / 2);
    }
}
