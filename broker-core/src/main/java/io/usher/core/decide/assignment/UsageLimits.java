package io.usher.core.decide.assignment;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.decision.LimitFinding;
import io.usher.core.model.decision.LimitKind;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceLimit;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.UserLimit;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the limits on users for one more session. Every live session counts, also one without an arrival and one on a
 * lost host. But a lost one does not count in a pool with one session per user, since it may have been replaced.
 */
final class UsageLimits {

    private final BrokerView view;
    private final UserName user;
    private final Resource resource;
    private final List<Session> counted;

    UsageLimits(BrokerView view, UserName user, Resource resource) {
        this.view = view;
        this.user = user;
        this.resource = resource;
        List<Session> own = view.sessionsOf(user);
        counted = own.isEmpty() ? own : counted(own);
    }

    private List<Session> counted(List<Session> sessions) {
        ExistingSession existing = new ExistingSession(view, resource);
        List<Session> replaced = view.featureLevel().covers(FeatureLevel.RETURNING_SESSIONS)
                ? sessions.stream().filter(existing::isReplaceable).toList()
                : existing.replaced(user);
        return sessions.stream().filter(session -> !replaced.contains(session)).toList();
    }

    /** Limits of the site and the resource, which apply wherever the session is placed. */
    List<LimitFinding> everywhere() {
        List<LimitFinding> findings = new ArrayList<>();
        UserLimit ofSite = view.siteSettings().userLimit();
        ofUser(LimitKind.USER_IN_SITE, ofSite, counted.size()).ifPresent(findings::add);
        ofResource().ifPresent(findings::add);
        return findings;
    }

    /** The limit of a pool. */
    Optional<LimitFinding> in(PoolId pool) {
        UserLimit limit = view.pool(pool).orElseThrow().settings().sessions().userLimit();
        if (limit.userSessionLimit() == 0) {
            return Optional.empty();
        }
        long found = counted.stream()
                .filter(session -> session.seat().pool().equals(pool))
                .count();
        return ofUser(LimitKind.USER_IN_POOL, limit, (int) found);
    }

    private static Optional<LimitFinding> ofUser(LimitKind kind, UserLimit limit, int found) {
        boolean reached = limit.userSessionLimit() > 0 && found >= limit.userSessionLimit();
        return reached
                ? Optional.of(new LimitFinding(kind, limit.userSessionLimit(), found, limit.overUserSessionLimit()))
                : Optional.empty();
    }

    /** A user who has opened the resource in a live session does not count again. */
    Optional<LimitFinding> ofResource() {
        ResourceLimit limit = resource.settings().limit();
        int max = limit.concurrentUserLimit();
        if (max == 0) {
            return Optional.empty();
        }
        int found = view.usersOf(resource.id());
        boolean isAmongThem = view.sessionsOf(user).stream().anyMatch(session -> session.hasOpened(resource.id()));
        return found >= max && !isAmongThem
                ? Optional.of(
                        new LimitFinding(LimitKind.USERS_OF_RESOURCE, max, found, limit.overConcurrentUserLimit()))
                : Optional.empty();
    }
}
