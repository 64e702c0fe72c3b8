package io.usher.core.state;

import io.usher.core.command.Reply;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.Branding;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.gateway.SharedAddress;
import io.usher.core.model.host.EffectiveHostPolicy;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolScaling;
import io.usher.core.model.pool.ScalingAdvice;
import io.usher.core.model.pool.UsageHistory;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.resource.FilterFacts;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.GroupMatch;
import io.usher.core.model.resource.Memberships;
import io.usher.core.model.resource.PoolBlocks;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleBatch;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.UserName;
import io.usher.core.placement.Ranking;
import io.usher.core.state.answer.RememberedAnswer;
import io.usher.core.state.gateway.GatewayView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Queries on the replicated state. Everything returned is immutable except the collections marked as live views, which
 * must not be kept. Collections are in order of id. Not thread-safe: a reader must make sure that no command is applied
 * meanwhile.
 *
 * <p>A view is either the {@link State} itself or a draft of it with changed settings. A query that a draft answers
 * like the state is a default method that reads {@link #stored()}. The abstract ones are those that a draft answers
 * differently.
 */
public interface BrokerView extends SessionView, QueueView, ActionView {

    /** The tables behind this view, without the changes of a draft. Only for implementing queries. */
    @Override
    State stored();

    /** Position of the last command applied, {@link LogPosition#NONE} before the first. */
    default LogPosition applied() {
        return stored().applied;
    }

    /** Log time of the last command applied. */
    default LogTime now() {
        return stored().now;
    }

    Optional<Site> site();

    /** The settings of the site, the defaults before it is founded. */
    default SiteSettings siteSettings() {
        return site().map(Site::settings).orElse(SiteSettings.DEFAULTS);
    }

    /** The feature level of the site, which limits the commands in its log; the first level before it is founded. */
    default FeatureLevel featureLevel() {
        return site().map(Site::featureLevel).orElse(FeatureLevel.FIRST);
    }

    /** The security settings; the defaults before the site is founded. */
    default SecuritySettings securitySettings() {
        return site().map(Site::securitySettings).orElse(SecuritySettings.DEFAULTS);
    }

    /** The address that the gateways share. */
    default Optional<SharedAddress> sharedAddress() {
        return site().flatMap(Site::sharedAddress);
    }

    /** The branding of the portal. */
    default Branding branding() {
        return site().flatMap(Site::branding).orElse(Branding.NONE);
    }

    /** The configuration that the site's machines follow. */
    default SiteConfig config() {
        return site().flatMap(Site::config).orElse(SiteConfig.NONE);
    }

    /** What access rules compare for a request. */
    default FilterFacts factsOf(FilterFacts.Requester requester, LogTime now) {
        NameForm names = names();
        return new FilterFacts(
                names.distinct() ? security().linkedAccounts().formerNames(requester.user()) : List.of(),
                Memberships.of(names, GroupMatch.of(featureLevel(), securitySettings()), requester.groups()),
                requester,
                now,
                names,
                featureLevel().covers(FeatureLevel.UNKNOWN_DENIES));
    }

    /** Whether a sign-in has any second factor that it needs, and no expired password. Until then it does not count. */
    default boolean isAuthenticated(SignIn signIn) {
        return !signIn.claims().passwordExpired()
                && security()
                        .secondFactors()
                        .isComplete(signIn, securitySettings().secondFactor());
    }

    /** The rule by which names denote the same user or group. */
    default NameForm names() {
        return site().map(NameForm::of).orElse(NameForm.TO_THE_LETTER);
    }

    /** The inherited settings that are in effect on a host whose pool exists. */
    default EffectiveHostPolicy policyOf(Host host) {
        HostPolicy pool = pool(host.pool()).orElseThrow().settings().hosts();
        return EffectiveHostPolicy.of(
                        host.settings().policy(), pool, siteSettings().hosts())
                .within(host.registration().sessionLimit());
    }

    default Optional<BrokerProfile> broker(BrokerId id) {
        return Optional.ofNullable(stored().brokers.get(id));
    }

    /** Live view. */
    default Collection<BrokerProfile> brokers() {
        return stored().brokers.values();
    }

    /** Live view of roles and audit trail. */
    SecurityView security();

    /** The role table. May be kept. */
    default RoleTable roles() {
        return security().roles();
    }

    /** Live view of the gateways and their ACME challenges. */
    default GatewayView gateways() {
        return stored().gateways;
    }

    /** Live view of the notification rules, and of the latest notifications. */
    NotificationView notifications();

    Optional<Pool> pool(PoolId id);

    /** Live view. */
    Collection<Pool> pools();

    Optional<Resource> resource(ResourceId id);

    /** Live view. */
    Collection<Resource> resources();

    /** The resources whose own settings block a transfer, by id. */
    default Collection<Resource> blockingResources() {
        return resources().stream()
                .filter(resource -> !resource.settings().blockedTransfers().isEmpty())
                .toList();
    }

    /** The blocks of transfers that hold at the site. */
    default PoolBlocks poolBlocks() {
        return PoolBlocks.of(featureLevel().covers(FeatureLevel.POOL_WIDE_BLOCKS) ? blockingResources() : List.of());
    }

    /** The time zones that access rules name, in order. */
    default List<String> ruleZones() {
        return stored().ruleZones();
    }

    Optional<Folder> folder(FolderId id);

    /** Live view. */
    Collection<Folder> folders();

    Optional<Host> host(HostId id);

    /** Live view. */
    Collection<Host> hosts();

    /** Live view; empty for a pool that does not exist. */
    Collection<Host> hostsOf(PoolId pool);

    /** Live view of the ranking of an existing pool's hosts. */
    default Ranking ranking(PoolId pool) {
        return stored().rankings.of(pool);
    }

    /**
     * Live view of the ranking of those hosts of an existing pool that carry all of these labels; in order, keys
     * differ.
     */
    default Ranking ranking(PoolId pool, List<Label> labels) {
        return stored().rankings.of(pool, labels);
    }

    /** Live view of the bindings of hosts. */
    default OwnedHosts bindings() {
        return stored().bindings;
    }

    Optional<Schedule> schedule(ScheduleId id);

    /** Live view. */
    Collection<Schedule> schedules();

    /** The host after which round robin of the pool continues. */
    default Optional<HostId> cursor(PoolId pool) {
        return Optional.ofNullable(stored().cursors.get(pool));
    }

    /** The usage history of a pool; the site where none is named. */
    default UsageHistory usage(Optional<PoolId> pool) {
        return stored().usage.of(pool);
    }

    /** One of the latest decisions. */
    default Optional<Decision> decision(LogPosition position) {
        return stored().decisions.find(position);
    }

    /** The latest decisions, in order of position. */
    default Collection<Decision> decisions() {
        return stored().decisions.all();
    }

    /** The latest decisions that are younger than that, in order of position. */
    default Collection<Decision> decisionsYoungerThan(Duration age, LogTime now) {
        return stored().decisions.youngerThan(age, now);
    }

    /**
     * The next time at which the lease of a PENDING session ends, the failed logons of a host are forgotten, an
     * unattended session is to be logged off, a pending action times out, or an unused binding or the reservation of an
     * unused ticket expires.
     */
    default Optional<LogTime> nextDeadline() {
        return Stream.of(
                        stored().sessions.nextDeadline(),
                        stored().hosts.nextForgetting(),
                        stored().hosts.health().nextDeadline(),
                        stored().logOffs.next(),
                        stored().actions.nextDeadline(),
                        stored().bindings.nextRemoval())
                .flatMap(Optional::stream)
                .min(LogTime::compareTo);
    }

    /** Hosts whose health has a deadline that has come, in order of time and id. */
    default List<Host> hostsWithExpiredHealth(LogTime time, int limit) {
        return stored().hosts.health().due(time, limit).stream()
                .map(id -> host(id).orElseThrow())
                .toList();
    }

    /** The hosts on which a logon of the user has failed lately, in order of id. */
    default List<HostId> hostsAvoidedBy(UserName user) {
        return stored().hosts.health().avoidedBy(user, names());
    }

    /** See {@link PoolHealth#failsOpen}. */
    default boolean failsOpen(Pool pool) {
        return stored().hosts.health().of(pool.id()).failsOpen(pool.settings());
    }

    /** Hosts whose failed logons are to be forgotten at the given time, in order of time and id. */
    default List<Host> hostsToForgive(LogTime time, int limit) {
        return stored().hosts.toForget(time, limit);
    }

    /** The change that the workload of a pool calls for; empty when there is none. */
    default Optional<PoolScaling> scaling(PoolId pool) {
        return Optional.ofNullable(stored().scalings.get(pool));
    }

    /** Live view of the latest advice on scaling, in order of position. */
    default Collection<ScalingAdvice> scalingAdvice() {
        return stored().advice;
    }

    /** The answer to a request, if it is still kept. */
    default Optional<Reply> answer(RequestId request) {
        return remembered(request).map(RememberedAnswer::reply);
    }

    /** The same, with the data that distinguishes a retry from another request under the same id. */
    default Optional<RememberedAnswer> remembered(RequestId request) {
        return stored().answers.find(request);
    }

    /** The number of answers that were dropped too early because too many came; 0 in a healthy site. */
    default long answersDroppedEarly() {
        return stored().answers.droppedEarly();
    }

    /** A consistent copy of the whole state, which may be kept: one pass over the tables, nothing encoded. */
    StateImage image();

    /** The hosts of a batch that are still in the pool. */
    default List<Host> hostsOf(PoolId pool, ScheduleBatch batch) {
        return batch.hosts().stream()
                .flatMap(id -> host(id).stream())
                .filter(host -> host.pool().equals(pool))
                .toList();
    }

    /** The hosts of a rolling schedule's batch that have not come back. */
    default List<HostId> awaitedHosts(Schedule schedule) {
        return schedule.progress().batch().stream()
                .flatMap(batch -> hostsOf(schedule.settings().pool(), batch).stream())
                .filter(host -> !schedule.isBack(host) || isToReboot(host.id()))
                .map(Host::id)
                .toList();
    }

    /** Whether a schedule that awaits a batch has nothing more to wait for. */
    default boolean isBatchOver(Schedule schedule, LogTime time) {
        return schedule.progress().batch().filter(ScheduleBatch::interrupted).isPresent()
                || !schedule.batchDeadline().isAfter(time)
                || awaitedHosts(schedule).isEmpty();
    }

    /** Whether a rolling schedule waits for machines that have neither started nor failed. */
    default boolean isAwaitingMachines(Schedule schedule, LogTime time) {
        return schedule.isWaking()
                && schedule.wakeDeadline().isAfter(time)
                && hostsOf(
                                schedule.settings().pool(),
                                schedule.progress().batch().orElseThrow())
                        .stream()
                        .map(Host::powerState)
                        .anyMatch(state -> state != PowerState.ON && state != PowerState.FAILED);
    }
}
