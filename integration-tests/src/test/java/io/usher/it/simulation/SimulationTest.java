package io.usher.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.usher.it.simulation.Scenario.Kind;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SimulationTest {

    private static final long SEED = 7;
    private static final long START_MILLIS = 30_000;
    private static final Scenario SMALL = new Scenario(Kind.MIXED_WEIGHTS, 24, 300, 1_000, 10);
    /** 50 logons for each host: one too many on the busiest host is the goal of 1.02. */
    private static final Scenario STORM = new Scenario(Kind.EQUAL, 200, 0, 10_000, 30);
    /** The goal, and what adding up fractions costs. */
    private static final double REACHED = 1.0201;

    @ParameterizedTest
    @EnumSource
    void fillsThePoolTheSameWayFromTheSameSeed(Contender contender) {
        assertThat(Simulation.run(SMALL, contender, SEED)).isEqualTo(Simulation.run(SMALL, contender, SEED));
    }

    @ParameterizedTest
    @EnumSource
    void fillsThePoolOtherwiseFromAnotherSeed(Contender contender) {
        assertThat(Simulation.run(SMALL, contender, SEED)).isNotEqualTo(Simulation.run(SMALL, contender, SEED + 1));
    }

    @ParameterizedTest
    @EnumSource
    void findsASeatForEverybody(Contender contender) {
        assertThat(Simulation.run(SMALL, contender, SEED).turnedAway()).isZero();
    }

    @Test
    void keepsTheCoreNearTheMeanInAStormWithOldReports() {
        assertThat(Simulation.run(STORM, Contender.USHER, SEED).busiest()).isLessThanOrEqualTo(REACHED);
    }

    @Test
    void showsThatLastReportsAloneHerd() {
        assertThat(Simulation.run(STORM, Contender.SUM_OF_RATIOS, SEED).busiest())
                .isGreaterThan(1.2);
    }

    @Test
    void keepsMostHostsNearerToTheMeanThanPlainAlgorithmsDo() {
        double usher = percentile99OnMixedHosts(Contender.USHER);
        assertThat(List.of(Contender.values()))
                .filteredOn(contender -> contender != Contender.USHER)
                .allSatisfy(contender ->
                        assertThat(percentile99OnMixedHosts(contender)).isGreaterThan(usher));
    }

    /** Mean of a few pools: one alone is a matter of luck. */
    private static double percentile99OnMixedHosts(Contender contender) {
        Scenario mixed = new Scenario(Kind.MIXED, 100, 2_500, 5_000, 10);
        return LongStream.rangeClosed(1, 4)
                .mapToDouble(seed -> Simulation.run(mixed, contender, seed).percentile99())
                .average()
                .orElseThrow();
    }

    @Test
    void turnsPeopleAwayWhenAllSeatsAreTaken() {
        Scenario full = new Scenario(Kind.EQUAL, 10, 0, 700, 10);
        int seats = full.machines().stream().mapToInt(Machine::seats).sum();
        assertThat(List.of(Contender.values()))
                .allSatisfy(contender -> assertThat(
                                Simulation.run(full, contender, SEED).turnedAway())
                        .isEqualTo(700 - seats));
    }

    @Test
    void drawsTheSameMeanFromAHeavyTailAsEqualSessionsHave() {
        SplittableRandom chance = new SplittableRandom(SEED);
        DoubleSummaryStatistics cores = DoubleStream.generate(() -> Demand.HEAVY_TAILED.cores(chance))
                .limit(200_000)
                .summaryStatistics();
        assertThat(cores.getMin()).isGreaterThanOrEqualTo(0.04);
        assertThat(cores.getMax()).isGreaterThan(1.5).isLessThanOrEqualTo(2);
        assertThat(cores.getAverage()).isCloseTo(Demand.EQUAL.cores(chance), within(0.01));
    }

    @Test
    void measuresWhatSessionsTakeWhileTheyStart() {
        Fleet fleet = new Fleet(List.of(Machine.ofSize(4)));
        fleet.arrive(0, logon(2), 0);
        assertThat(fleet.measure(0, START_MILLIS / 2, 0))
                .isEqualTo(new Report(0, 250, Logon.MEMORY_BYTES / 2, 1, 250, 0));
        assertThat(fleet.measure(0, 2 * START_MILLIS, 0)).isEqualTo(new Report(0, 500, Logon.MEMORY_BYTES, 1, 0, 0));
    }

    private static Logon logon(double cores) {
        return new Logon(1, 0, 0, START_MILLIS, cores);
    }

    @Test
    void comparesHostsBySizeAndWeight() {
        List<Machine> machines =
                List.of(Machine.ofSize(4), Machine.ofSize(8), Machine.ofSize(8).withWeight(50));
        Fleet fleet = new Fleet(machines);
        fleet.arrive(0, logon(1), 0);
        fleet.arrive(1, logon(2), 0);
        fleet.arrive(2, logon(3), 0);
        Balance balance = Balance.of(machines, fleet, START_MILLIS, 0);
        assertThat(balance.mean()).isEqualTo(6.0 / 16);
        assertThat(balance.busiest()).isEqualTo(3.0 / 4 / balance.mean());
        assertThat(balance.overMean().get(0)).isEqualTo(1.0 / 4 / balance.mean());
    }
}
