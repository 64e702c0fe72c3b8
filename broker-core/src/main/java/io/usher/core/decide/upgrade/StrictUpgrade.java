package io.usher.core.decide.upgrade;

import io.usher.core.event.EnrollmentChange;
import io.usher.core.event.Event;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.Site;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.gateway.SharedAddress;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adapts a site that is raised to the level at which every protection holds. People keep their access where that gives
 * nobody more than before; the other changes are listed for an administrator.
 *
 * @param before the site below that level
 */
public record StrictUpgrade(BrokerView view, Site before) {

    /** A machine that would take the site's last administrators with it. */
    public Optional<IdentityPattern> lastAdministrator() {
        List<RoleGrant> grants = view.roles().grants().stream()
                .filter(grant -> grant.role() == Role.ADMIN)
                .toList();
        boolean areLost = !before.securitySettings().strict()
                && grants.stream().allMatch(new AccessChanges(view, before)::isOfMachine);
        return grants.stream().filter(any -> areLost).map(RoleGrant::identity).findFirst();
    }

    /** The raised site with what it keeps. */
    public Site adapt(Site raised, LogPosition position, LogTime now) {
        List<AccessChange> changes = new AccessChanges(view, before).coming();
        Site site = raised.withDomainOr(SeparatedUsers.withDomain(view, before).domain())
                .withSharedAddress(raised.sharedAddress().map(StrictUpgrade::withUnicast), position);
        if (changes.stream().anyMatch(change -> change.kind() == AccessChange.Kind.HOST_ACCOUNTS)) {
            site = site.with(site.securitySettings().withHostAccountRoles(), position);
        }
        if (changes.stream().anyMatch(change -> change.kind() == AccessChange.Kind.ENROLLMENT)) {
            SecondFactorPolicy open = before.securitySettings().secondFactor();
            site = site.with(site.securitySettings().with(open.withEnrollmentEnd(open, now)), position);
        }
        List<String> ids = changes.stream().map(AccessChange::id).toList();
        return ids.isEmpty()
                ? site
                : site.withConfig(Optional.of(view.config().withFirstOf(AccessChanges.KEY, ids, position)));
    }

    private static SharedAddress withUnicast(SharedAddress address) {
        return new SharedAddress(address.host(), address.routerId(), address.createdMillis(), address.isVirtualIp());
    }

    /** Logins had no end, so their year begins now. */
    public Stream<Event> extendedLogins(LogTime now) {
        return view.security().enrollments().of(JoinPurpose.USER).stream()
                .filter(login -> !before.securitySettings().strict() && !login.isOver(now))
                .map(login -> new Event.EnrollmentChanged(login.restarted(now), EnrollmentChange.EXTENDED));
    }
}
