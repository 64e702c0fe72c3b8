package io.usher.core.history;

import io.usher.core.command.Command;
import io.usher.core.command.ExpireLeases;
import io.usher.core.command.RecordHostIdentity;
import io.usher.core.command.ReportInventory;
import io.usher.core.command.ReportLogon;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.health.HealthReport;
import io.usher.core.model.health.HomeLocation;
import io.usher.core.model.health.HostFindings;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.health.LogonResult;
import io.usher.core.model.host.HostIdentity;
import io.usher.core.model.host.IdentityProof;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Failed checks, and outcomes of logons. */
record HealthCommands(Chance chance) {

    Command reportLogon(BrokerView view) {
        if (view.sessions().isEmpty()) {
            return new ExpireLeases(1);
        }
        Session session = chance.oneOf(List.copyOf(view.sessions()));
        Fence fence = chance.percent(90)
                ? session.grant().fence()
                : new Fence(session.id().created());
        return new ReportLogon(
                session.id(), fence, outcome(), "", Optional.of(Duration.ofMillis(chance.between(0, 9_000))));
    }

    Command recordIdentity() {
        HostIdentity identity =
                new HostIdentity(chance.oneOf(List.of("", "a", "b")).repeat(64), chance.percent(70));
        return new RecordHostIdentity(
                chance.oneOf(Names.HOSTS), identity, chance.oneOf(List.of(IdentityProof.values())));
    }

    ReportInventory withHealth(ReportInventory inventory, BrokerView view) {
        if (chance.percent(20)) {
            return inventory;
        }
        List<HealthProblem> problems = chance.percent(35)
                ? List.of(new HealthProblem(chance.oneOf(List.of(HealthCause.values())), "broken"))
                : List.of();
        List<LogonResult> logons = Stream.concat(
                        view.sessions().stream(), view.endedSessionsOn(inventory.host()).stream())
                .limit(HealthReport.MAX_LOGONS)
                .filter(session -> chance.percent(40))
                .map(session -> new LogonResult(session.id(), outcome()))
                .toList();
        HostFindings findings = chance.percent(30) && view.featureLevel().covers(FeatureLevel.HOME_FOLDERS)
                ? new HostFindings(Optional.of(chance.oneOf(List.of(HomeLocation.values()))), chance.percent(20))
                : HostFindings.NONE;
        List<SessionId> crashed = view.sessions().stream()
                .filter(any -> inventory.epoch() % 2 == 0 && view.featureLevel().covers(FeatureLevel.CRASHED_SESSIONS))
                .map(session -> session.id())
                .limit(HealthReport.MAX_CRASHED)
                .toList();
        return inventory.with(new HealthReport(problems, logons, findings, crashed));
    }

    private LogonOutcome outcome() {
        return chance.percent(50) ? LogonOutcome.NO_DESKTOP : chance.oneOf(List.of(LogonOutcome.values()));
    }
}
