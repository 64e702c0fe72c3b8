package io.usher.it.simulation;

import io.usher.core.command.Answer.Granted;
import io.usher.core.command.ExpireLeases;
import io.usher.core.command.ReportLogon;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.health.HealthReport;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.health.LogonResult;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.ObservedState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/** The real core with default settings. This class plays the agents, the gateway and the primary's timer. */
final class CoreBalancer implements Balancer {

    private final CoreAlgorithm core;
    private final Fleet fleet;
    private final List<List<InventoryEntry>> sessions = new ArrayList<>();
    private final Set<Integer> failingChecks = new HashSet<>();

    CoreBalancer(int hosts) {
        List<Machine> machines = Collections.nCopies(hosts, Outage.MACHINE);
        core = new CoreAlgorithm(machines);
        fleet = new Fleet(machines);
        machines.forEach(machine -> sessions.add(new ArrayList<>()));
    }

    @Override
    public OptionalInt place(Logon logon) {
        return core.place(logon);
    }

    @Override
    public void ended(Logon logon, int host, LogonOutcome outcome, long nowMillis) {
        Granted grant = core.takeGrant(logon);
        if (outcome == LogonOutcome.SUCCEEDED) {
            fleet.arrive(host, logon, nowMillis);
            sessions.get(host)
                    .add(new InventoryEntry(
                            grant.session().toString(),
                            Optional.of(grant.session()),
                            grant.user(),
                            ObservedState.ACTIVE));
            report(host, List.of(new LogonResult(grant.session(), outcome)), nowMillis);
        } else {
            core.answer(new ReportLogon(grant.session(), grant.fence(), outcome, "", Optional.empty()), nowMillis);
            // The agent confirms that the ticket is void, which frees the user.
            report(host, List.of(), nowMillis);
        }
    }

    @Override
    public void checkFailed(int host, long nowMillis) {
        failingChecks.add(host);
        report(host, List.of(), nowMillis);
    }

    @Override
    public void tick(long nowMillis) {
        core.answer(new ExpireLeases(sessions.size()), nowMillis);
        core.reported(
                IntStream.range(0, sessions.size())
                        .mapToObj(host -> fleet.measure(host, nowMillis, core.mark()))
                        .toList(),
                nowMillis);
    }

    private void report(int host, List<LogonResult> logons, long nowMillis) {
        List<HealthProblem> problems =
                failingChecks.contains(host) ? List.of(new HealthProblem(HealthCause.RDP_SERVER_DOWN, "")) : List.of();
        core.report(host, sessions.get(host), new HealthReport(problems, logons), nowMillis);
    }
}
