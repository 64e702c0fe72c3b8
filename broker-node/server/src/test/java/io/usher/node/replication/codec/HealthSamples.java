package io.usher.node.replication.codec;

import io.usher.core.command.RecordHostIdentity;
import io.usher.core.command.ReportLogon;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.health.FailedLogon;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.health.HealthReport;
import io.usher.core.model.health.HealthState;
import io.usher.core.model.health.HomeLocation;
import io.usher.core.model.health.HostFindings;
import io.usher.core.model.health.HostHealth;
import io.usher.core.model.health.LogonCause;
import io.usher.core.model.health.LogonHistory;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.health.LogonResult;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIdentity;
import io.usher.core.model.host.HostTrust;
import io.usher.core.model.host.IdentityProof;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Health with a value in every field. */
final class HealthSamples {

    private static final LogPosition ASSIGNED = new LogPosition(9, 1);
    private static final HealthProblem FULL = new HealthProblem(HealthCause.DISK, "/home is full");
    private static final HostFindings FINDINGS = new HostFindings(Optional.of(HomeLocation.LOCAL), true);

    static final HostHealth HEALTH = new HostHealth(
            HealthState.UNHEALTHY,
            new LogTime(1_700),
            Optional.of(new LogTime(1_800)),
            List.of(FULL),
            3,
            new LogonHistory(
                    List.of(new FailedLogon("anna", new Fence(ASSIGNED), LogonOutcome.NO_DESKTOP)),
                    List.of("anna"),
                    2,
                    List.of(Duration.ofMillis(1_234), Duration.ZERO)),
            FINDINGS);

    static final HealthReport REPORT = new HealthReport(
            List.of(FULL),
            List.of(new LogonResult(new SessionId(ASSIGNED), LogonOutcome.DENIED, Optional.of(LogonCause.NO_HOME))),
            FINDINGS,
            List.of(new SessionId(ASSIGNED)));

    static final ReportLogon LOGON = new ReportLogon(
            new SessionId(ASSIGNED),
            new Fence(ASSIGNED),
            LogonOutcome.SUCCEEDED,
            "gw1",
            Optional.of(Duration.ofMillis(900)));

    static final HostTrust TRUST = new HostTrust(
            new HostIdentity("a".repeat(64), true),
            IdentityProof.KERBEROS,
            Optional.of(new HostIdentity("b".repeat(64), true)));

    static final RecordHostIdentity IDENTITY =
            new RecordHostIdentity(new HostId("win1"), TRUST.trusted(), IdentityProof.CA);

    private HealthSamples() {}
}
