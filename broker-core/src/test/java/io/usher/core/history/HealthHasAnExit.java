package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.ReportLogon;
import io.usher.core.model.health.HealthState;
import io.usher.core.model.health.HostHealth;
import io.usher.core.model.host.Host;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.TrackedLaunches;
import java.time.Duration;

/** A host returns without an administrator, and a failed logon never costs a user anything that runs. */
final class HealthHasAnExit implements Invariant {

    @Override
    public void check(Transition t) {
        for (Host host : t.after().hosts()) {
            HostHealth health = host.health();
            assertThat(health.problems().isEmpty()).isEqualTo(host.isHealthy());
            if (health.isEjected() || health.state() == HealthState.RECOVERING) {
                assertThat(health.until().orElseThrow())
                        .isLessThanOrEqualTo(health.since().plus(Duration.ofMinutes(8)));
            }
        }
        if (t.step().command() instanceof ReportLogon) {
            t.changes()
                    .map(change -> change.session())
                    .filter(session -> session.state() != SessionState.PENDING)
                    .forEach(session -> {
                        assertThat(TrackedLaunches.of(session).failure()).isPresent();
                        assertThat(TrackedLaunches.of(session).open().running()).isEmpty();
                    });
        }
    }
}
