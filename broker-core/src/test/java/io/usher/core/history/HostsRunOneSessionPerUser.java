package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AssignSession;
import io.usher.core.event.SessionChange;
import io.usher.core.model.session.Session;

/** A host that runs one session per user is never assigned a second one, and a return never creates a session. */
final class HostsRunOneSessionPerUser implements Invariant {
    @Override
    public void check(Transition t) {
        for (Session session : t.sessions(SessionChange.GRANTED)) {
            assertThat(t.asked().orElseThrow().returnTo()).isEmpty();
            assertThat(NaiveLaunches.blocking(t.before(), session.user()))
                    .extracting(Session::host)
                    .doesNotContain(session.host());
        }
        t.asked().flatMap(AssignSession::returnTo).ifPresent(target -> {
            assertThat(t.after().waiting()).isEqualTo(t.before().waiting());
            t.granted().ifPresent(granted -> assertThat(granted.session()).isEqualTo(target.session()));
        });
    }
}
