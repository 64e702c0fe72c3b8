package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Range;
import io.usher.core.model.Spans;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.resource.FilterFacts;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.Transfer;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.ReturnTarget;
import io.usher.core.model.session.SessionRequest;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Requests a session of a published resource: the user's own if there is one, otherwise a new one. The command contains
 * everything about the client that a decision may depend on, so that the log alone explains the decision.
 *
 * @param groups of the user, as the caller says; at most {@value #MAX_GROUPS} different ones with at most
 *     {@value #MAX_GROUPS_LENGTH} characters together
 * @param mayWait how long the client waits in the queue when no seat is free, 1 s to 1 h in whole milliseconds; empty
 *     for not at all
 * @param prelaunch whether to start the session before the user asks for it, and hold it for the next launch; cannot be
 *     combined with a wait
 * @param useKnownGroups whether the groups of the user's latest sign-in count where the request has none
 * @param returnTo the only session that may be assigned; nothing is started in it. Never with a wait or a prelaunch
 * @param blockedTransfers the transfers that the caller blocks on the connection; must include those of the resource
 * @param groupsUnknown whether the caller does not know the user's groups; never with groups
 * @param offsets the present ones of the time zones that rules name; the time in any other zone is unknown
 */
public record AssignSession(
        UserName user,
        ResourceId resource,
        ClientInfo client,
        List<GroupName> groups,
        Optional<Duration> mayWait,
        boolean prelaunch,
        @AddedLater(level = 3) boolean useKnownGroups,
        @AddedLater(level = 4) Optional<ReturnTarget> returnTo,
        @AddedLater(level = 4) List<Transfer> blockedTransfers,
        @AddedLater(level = 7) boolean groupsUnknown,
        @AddedLater(level = 7) List<UtcOffset> offsets)
        implements Command {

    /** Shortest wait; anything shorter counts as none. */
    public static final Duration MIN_WAIT = Duration.ofSeconds(1);
    /** Maximum wait: no user would wait longer. */
    public static final Duration MAX_WAIT = Duration.ofHours(1);

    /** Maximum groups of one user: slightly more than an access token of common directories holds. */
    public static final int MAX_GROUPS = 1_024;
    /** Maximum characters in all groups of one user, so that an entry of the log stays small. */
    public static final int MAX_GROUPS_LENGTH = 32_768;

    public AssignSession {
        groups = requireGroups(groups);
        blockedTransfers = Transfer.sorted(blockedTransfers);
        Range.require("number of time zones", offsets.size(), 0, UtcOffset.MAX_OFFSETS);
        offsets = List.copyOf(offsets);
        if (groupsUnknown && !groups.isEmpty()) {
            throw new IllegalArgumentException("groups must be empty if they are unknown");
        }
        mayWait.ifPresent(AssignSession::requireWait);
        if (prelaunch && mayWait.isPresent()) {
            throw new IllegalArgumentException("a prelaunched session cannot wait in the queue");
        }
        if (returnTo.isPresent() && (prelaunch || mayWait.isPresent())) {
            throw new IllegalArgumentException(
                    "reconnecting to a named session cannot be combined with a wait or a prelaunch");
        }
    }

    /** A request with the content of feature level 6. */
    public AssignSession(
            UserName user,
            ResourceId resource,
            ClientInfo client,
            List<GroupName> groups,
            Optional<Duration> mayWait,
            boolean prelaunch,
            boolean useKnownGroups,
            Optional<ReturnTarget> returnTo,
            List<Transfer> blockedTransfers) {
        this(
                user,
                resource,
                client,
                groups,
                mayWait,
                prelaunch,
                useKnownGroups,
                returnTo,
                blockedTransfers,
                false,
                List.of());
    }

    /** A request that does not fall back on the user's known groups. */
    public AssignSession(
            UserName user,
            ResourceId resource,
            ClientInfo client,
            List<GroupName> groups,
            Optional<Duration> mayWait,
            boolean prelaunch) {
        this(user, resource, client, groups, mayWait, prelaunch, false, Optional.empty(), List.of());
    }

    /** A request without a prelaunch. */
    public AssignSession(
            UserName user, ResourceId resource, ClientInfo client, List<GroupName> groups, Optional<Duration> mayWait) {
        this(user, resource, client, groups, mayWait, false);
    }

    /** A request without a wait. */
    public AssignSession(UserName user, ResourceId resource, ClientInfo client, List<GroupName> groups) {
        this(user, resource, client, groups, Optional.empty());
    }

    /** A request without groups. */
    public AssignSession(UserName user, ResourceId resource, ClientInfo client) {
        this(user, resource, client, List.of());
    }

    /** The request of a waiting user, to be decided again. Its transfers were checked when it began to wait. */
    public static AssignSession of(SessionRequest request) {
        return new AssignSession(request.user(), request.resource(), request.client(), request.groups())
                .blockingAll()
                .with(request.groupsUnknown(), request.offsets());
    }

    /** The same request with another spelling of the user's name. */
    public AssignSession by(UserName spelled) {
        return spelled.equals(user)
                ? this
                : new AssignSession(
                        spelled,
                        resource,
                        client,
                        groups,
                        mayWait,
                        prelaunch,
                        useKnownGroups,
                        returnTo,
                        blockedTransfers,
                        groupsUnknown,
                        offsets);
    }

    /** The same request with the groups that the site knows. */
    public AssignSession in(List<GroupName> known) {
        return new AssignSession(
                user, resource, client, known, mayWait, prelaunch, false, returnTo, blockedTransfers, false, offsets);
    }

    /** The same request with other content of feature level 7. */
    public AssignSession with(boolean areGroupsUnknown, List<UtcOffset> present) {
        return new AssignSession(
                user,
                resource,
                client,
                groups,
                mayWait,
                prelaunch,
                useKnownGroups,
                returnTo,
                blockedTransfers,
                areGroupsUnknown,
                present);
    }

    /** The request as a site of this level takes it, with the offsets of the zones in its rules. */
    public AssignSession forSite(FeatureLevel level, List<UtcOffset> present) {
        return with(groupsUnknown && level.covers(FeatureLevel.UNKNOWN_DENIES), present);
    }

    /** The same request from a caller that blocks whatever a resource asks for. */
    public AssignSession blockingAll() {
        return new AssignSession(
                user,
                resource,
                client,
                groups,
                mayWait,
                prelaunch,
                useKnownGroups,
                returnTo,
                Transfer.ALL,
                groupsUnknown,
                offsets);
    }

    /** The request without the time that it may wait. */
    public SessionRequest sessionRequest() {
        return new SessionRequest(user, resource, client, groups, groupsUnknown, offsets);
    }

    /** What access rules compare. */
    public FilterFacts.Requester requester() {
        return new FilterFacts.Requester(user, groups, client, groupsUnknown, offsets);
    }

    /**
     * Checks how long a client may wait.
     *
     * @throws IllegalArgumentException when it is out of bounds
     */
    public static Duration requireWait(Duration wait) {
        boolean fits = wait.compareTo(MIN_WAIT) >= 0 && wait.compareTo(MAX_WAIT) <= 0;
        if (!fits || !wait.truncatedTo(ChronoUnit.MILLIS).equals(wait)) {
            throw new IllegalArgumentException(
                    "the wait must be 1s to 1h in whole milliseconds, found " + Spans.text(wait));
        }
        return wait;
    }

    /**
     * Checks groups against the bounds of this command, and copies them.
     *
     * @throws IllegalArgumentException when there are too many or one is listed twice
     */
    public static List<GroupName> requireGroups(List<GroupName> groups) {
        if (groups.isEmpty()) {
            return List.of();
        }
        if (groups.size() > MAX_GROUPS) {
            throw new IllegalArgumentException("groups must be at most " + MAX_GROUPS + ", found " + groups.size()
                    + "; send only the groups that rules use");
        }
        int length = groups.stream().mapToInt(group -> group.value().length()).sum();
        if (length > MAX_GROUPS_LENGTH) {
            throw new IllegalArgumentException("groups must have at most " + MAX_GROUPS_LENGTH
                    + " characters together, found " + length + "; send only the groups that rules use");
        }
        if (groups.stream().distinct().count() != groups.size()) {
            throw new IllegalArgumentException("groups must not contain duplicates");
        }
        return List.copyOf(groups);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    @Override
    public FeatureLevel needs() {
        if (!offsets.isEmpty()) {
            return FeatureLevel.ZONED_TIME_RULES;
        }
        return groupsUnknown ? FeatureLevel.UNKNOWN_DENIES : FeatureLevel.FIRST;
    }

    /** Also clears useKnownGroups and groupsUnknown, since stored fingerprints were computed without them. */
    @Override
    public Command asked() {
        return client.address().isEmpty() && !useKnownGroups && !groupsUnknown && offsets.isEmpty()
                ? this
                : new AssignSession(
                        user,
                        resource,
                        client.withoutAddress(),
                        groups,
                        mayWait,
                        prelaunch,
                        false,
                        returnTo,
                        blockedTransfers);
    }
}
