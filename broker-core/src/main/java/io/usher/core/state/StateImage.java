package io.usher.core.state;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolScaling;
import io.usher.core.model.pool.ScalingAdvice;
import io.usher.core.model.pool.UsageHistory;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.answer.PackedAnswers;
import io.usher.core.state.answer.RememberedAnswer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The whole replicated state at one position, immutable and in a fixed order: the content of a snapshot and the input
 * of the digest. Indexes and counts are not part of it, since they follow from it.
 *
 * @param security roles, join tokens, sign-ins and audit trail
 * @param sessions live ones, in order of id
 * @param ended ended ones that are still kept, in order of id
 * @param actions pending ones and the latest that are settled, in order of id
 * @param bindings in order of host
 * @param cursors in order of pool
 * @param scalings in order of pool
 * @param advice the latest on scaling, in order of position
 * @param schedules in order of id
 * @param waiting places in queues, and the results of ended ones
 * @param decisions the latest, in order of position
 * @param answers the answer window, in order of arrival
 * @param answersDroppedEarly answers dropped before their time since the site was founded
 * @param notifications rules and latest notifications
 * @param usage the usage history of the site, then of each pool in order of id
 */
public record StateImage(
        LogPosition applied,
        LogTime now,
        Optional<Site> site,
        List<BrokerProfile> brokers,
        SecurityImage security,
        List<Pool> pools,
        List<Resource> resources,
        List<Folder> folders,
        List<Host> hosts,
        List<Session> sessions,
        List<Session> ended,
        List<Action> actions,
        List<HostBinding> bindings,
        List<Cursor> cursors,
        List<PoolScaling> scalings,
        List<ScalingAdvice> advice,
        List<Schedule> schedules,
        WaitingImage waiting,
        List<Decision> decisions,
        List<RememberedAnswer> answers,
        long answersDroppedEarly,
        @AddedLater(level = 2) NotificationImage notifications,
        @AddedLater(level = 3) List<UsageHistory> usage) {

    /** The state before the first command. */
    public static final StateImage EMPTY = new StateImageBuilder().build();

    /** Returns an empty list in which a reader of snapshots collects the answers with the least memory. */
    public static List<RememberedAnswer> newAnswerList() {
        return new PackedAnswers();
    }

    /**
     * The same state as the beginning of another site. State that is tied to the old site's log is left out: brokers
     * with their keys, join tokens, sign-ins, remembered answers, places in queues, and current orders to sessions and
     * maintenance, which would come too late. Sessions, hosts, bindings, settings, schedules and history stay.
     *
     * @param id of the new site
     * @param revision from which its log continues; has to be above every fence that the old site may have given
     */
    public StateImage asNewSite(SiteId id, long revision) {
        return asNewSite(id, revision, security);
    }

    /**
     * The same, with an audit entry for the recovery.
     *
     * @param entry the latest of the audit trail of the new site
     */
    public StateImage asNewSite(SiteId id, long revision, AuditEntry entry) {
        return asNewSite(id, revision, security.with(entry));
    }

    private StateImage asNewSite(SiteId id, long revision, SecurityImage secured) {
        if (revision <= applied.index()) {
            throw new IllegalArgumentException(
                    "the new log must begin behind revision " + applied.index() + ", found " + revision);
        }
        StateImageBuilder image = new StateImageBuilder(this);
        image.applied = new LogPosition(revision, 0);
        image.site = site.map(old -> new Site(
                id,
                old.displayName(),
                old.settings(),
                old.featureLevel(),
                old.security(),
                old.branding(),
                // A copy under another id runs beside the original, and must not take its users.
                old.sharedAddress().filter(address -> id.equals(old.id())),
                old.config(),
                old.domain(),
                old.changed()));
        image.brokers = List.of();
        image.pools = pools.stream().map(this::paused).toList();
        image.hosts = doubtedHosts();
        image.security = secured.withoutTokens();
        image.sessions = sessions.stream()
                .map(session -> session.with(session.status().withoutAction(), session.changed()))
                .map(this::unseen)
                .toList();
        image.ended = ended.stream()
                .map(session -> session.with(session.status().withoutAction(), session.changed()))
                .toList();
        image.actions = List.of();
        image.bindings = bindings.stream().map(binding -> binding.usedAt(now)).toList();
        image.schedules = schedules.stream().map(Schedule::cutShort).toList();
        image.waiting = WaitingImage.EMPTY;
        image.notifications = notifications.withoutPending();
        return image.withoutAnswers().build();
    }

    private List<Host> doubtedHosts() {
        if (site.filter(old -> old.featureLevel().covers(FeatureLevel.KEPT_MACHINES))
                .isEmpty()) {
            return hosts.stream()
                    .map(host -> host.power()
                            .map(HostPower::restored)
                            .map(host::with)
                            .orElse(host))
                    .toList();
        }
        SortedMap<PoolId, Pool> byId = new TreeMap<>();
        pools.forEach(pool -> byId.put(pool.id(), pool));
        Bindings owners = new Bindings(byId);
        bindings.forEach(owners::put);
        return hosts.stream()
                .map(host -> owners.doubted(Objects.requireNonNull(byId.get(host.pool())), host))
                .toList();
    }

    /** Machines may have been created, used or deleted since this image was taken. */
    private Pool paused(Pool pool) {
        boolean hasClones = pool.settings().powerPolicy().template().isPresent()
                || hosts.stream().anyMatch(host -> host.pool().equals(pool.id()) && host.isFromTemplate());
        return hasClones ? pool.with(pool.rollout().withRestored(true)) : pool;
    }

    /**
     * Only its host knows how a session has changed since. Until the host reports, the session counts as one of a host
     * that was lost and is back: its user finds it, and no timeout that began in the old site logs it off.
     */
    private Session unseen(Session session) {
        // At the first level a user who asks would get another session instead.
        return site.filter(old -> old.featureLevel().covers(FeatureLevel.REVISED_DECISIONS))
                .map(old -> session.with(session.status().in(SessionState.LOST, now), session.changed())
                        .with(session.grant().heldNoLonger(old.settings().lostAfter()), session.changed()))
                .orElse(session);
    }

    /** A copy of the tables; their rows are immutable. */
    static StateImage of(State state) {
        return new StateImage(
                state.applied(),
                state.now(),
                state.site(),
                List.copyOf(state.brokers.values()),
                state.security.image(state.gateways),
                List.copyOf(state.pools.values()),
                List.copyOf(state.resources.values()),
                List.copyOf(state.folders.values()),
                List.copyOf(state.hosts.all()),
                Collections.unmodifiableList(new ArrayList<>(state.sessions.all())),
                List.copyOf(state.ended.all()),
                List.copyOf(state.actions.all()),
                List.copyOf(state.bindings.all()),
                state.cursors.entrySet().stream()
                        .map(entry -> new StateImage.Cursor(entry.getKey(), entry.getValue()))
                        .toList(),
                List.copyOf(state.scalings.values()),
                List.copyOf(state.advice),
                List.copyOf(state.schedules.values()),
                state.waiting.image(),
                state.decisions.all(),
                state.answers.image(),
                state.answers.droppedEarly(),
                state.notifications.image(),
                state.usage.image());
    }

    /** Round robin of a pool continues after this host. */
    public record Cursor(PoolId pool, HostId host) {}
}
