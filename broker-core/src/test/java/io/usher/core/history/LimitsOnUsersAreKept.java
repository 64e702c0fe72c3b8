package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AssignSession;
import io.usher.core.event.SessionChange;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.UserLimit;
import java.util.List;

/**
 * No grant of a new session goes beyond a limit on users whose policy is to refuse, not by one; nor does what is opened
 * in a session that is there go beyond that of its resource, but in a site of the first release.
 */
final class LimitsOnUsersAreKept implements Invariant {

    @Override
    public void check(Transition t) {
        for (Session session : t.sessions(SessionChange.GRANTED)) {
            List<Session> own = t.after().sessions().stream()
                    .filter(other -> other.user().equals(session.user()) && !NaiveLimits.isUncounted(t.after(), other))
                    .toList();
            t.before().site().ifPresent(site -> within(site.settings().userLimit(), own));
            within(
                    Recount.pool(t.before(), session.seat().pool())
                            .settings()
                            .sessions()
                            .userLimit(),
                    own.stream()
                            .filter(other ->
                                    other.seat().pool().equals(session.seat().pool()))
                            .toList());
        }

        if (t.granted().isPresent() && t.asked().orElseThrow().returnTo().isEmpty()) {

            withinUsers(t, t.asked().orElseThrow());
        }
    }

    private static void within(UserLimit limit, List<Session> own) {
        if (limit.userSessionLimit() > 0 && limit.overUserSessionLimit().refuses()) {
            assertThat(own).as("sessions of one user").hasSizeLessThanOrEqualTo(limit.userSessionLimit());
        }
    }

    /** Another session of a user who is counted already changes nothing, even where the limit was lowered. */
    private static void withinUsers(Transition t, AssignSession command) {
        Resource resource = t.before().resources().stream()
                .filter(found -> found.id().equals(command.resource()))
                .findFirst()
                .orElseThrow();
        assertThat(NaiveLimits.users(t.after(), resource)).contains(command.user());
        int max = resource.settings().limit().concurrentUserLimit();
        boolean isNewUser = !NaiveLimits.users(t.before(), resource).contains(command.user());
        if (max > 0
                && isNewUser
                && resource.settings().limit().overConcurrentUserLimit().refuses()) {
            assertThat(NaiveLimits.users(t.after(), resource))
                    .as("users of %s", resource.id())
                    .hasSizeLessThanOrEqualTo(max);
        }
    }
}
