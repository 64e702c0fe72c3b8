package io.usher.it.simulation;

import io.usher.it.simulation.Scenario.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * The extent of the simulation.
 *
 * @param seeds number of pools of the smallest scenarios; their seeds are numbered from 1
 */
record SimulationPlan(List<Scenario> scenarios, int seeds) {

    /** Age of the reports for which there are targets. */
    static final int OLD_REPORTS = 30;

    private static final List<Integer> AGES = List.of(1, 10, OLD_REPORTS);
    private static final int STORM = 10_000;
    /** In a logon storm on more hosts than this, logons grow with the hosts; otherwise most hosts would get none. */
    private static final int MAX_HOSTS_FOR_STORM = 1_000;

    private static final int BEFORE_PER_HOST = 25;
    private static final int FULL_SEEDS = 75;
    private static final int QUICK_SEEDS = 2;
    private static final int HOSTS_WITH_ALL_SEEDS = 200;
    private static final int FEWEST_SEEDS = 5;

    SimulationPlan {
        scenarios = List.copyOf(scenarios);
    }

    /** The plan for published figures. */
    static SimulationPlan full() {
        List<Scenario> scenarios = new ArrayList<>(scenarios(200, AGES));
        scenarios.addAll(scenarios(1_000, AGES));
        return new SimulationPlan(scenarios, FULL_SEEDS);
    }

    /**
     * Returns the number of pools for this scenario. The busiest host of a small pool depends on chance, so small pools
     * are repeated more often than large ones.
     */
    int seedsOf(Scenario scenario) {
        return Math.max(Math.min(seeds, FEWEST_SEEDS), seeds * HOSTS_WITH_ALL_SEEDS / scenario.hosts());
    }

    /** A quick check that everything works; takes seconds. */
    static SimulationPlan quick() {
        return new SimulationPlan(scenarios(200, List.of(OLD_REPORTS)), QUICK_SEEDS);
    }

    SimulationPlan withHosts(int hosts) {
        List<Integer> ages =
                scenarios.stream().map(Scenario::reportSeconds).distinct().toList();
        return new SimulationPlan(scenarios(hosts, ages), seeds);
    }

    SimulationPlan withSeeds(int other) {
        return new SimulationPlan(scenarios, other);
    }

    private static List<Scenario> scenarios(int hosts, List<Integer> ages) {
        List<Scenario> scenarios = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            ages.stream()
                    .filter(age -> age == OLD_REPORTS || kind.isPlain())
                    .forEach(age -> scenarios.add(scenario(kind, hosts, age)));
        }
        return scenarios;
    }

    private static Scenario scenario(Kind kind, int hosts, int age) {
        int storm = STORM * Math.max(1, hosts / MAX_HOSTS_FOR_STORM);
        int before = kind.demand() == Demand.EQUAL ? 0 : BEFORE_PER_HOST * Math.min(hosts, MAX_HOSTS_FOR_STORM);
        return new Scenario(kind, hosts, before, storm, age);
    }
}
