package io.usher.core.decide;

import io.usher.core.command.CommandContext;
import io.usher.core.event.Event;
import io.usher.core.model.factor.FactorChange;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.ProviderAccount;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives the second factors, dedicated hosts and roles of an account to the new name under which it signs in. Access
 * rules are left as they are written, and also match former names.
 */
record Rename(BrokerView view, CommandContext context, ProviderAccount account, UserName from, UserName to) {
    private static final String USER = "user:";

    List<Event> events() {
        List<Event> events = new ArrayList<>();
        view.security().secondFactors().of(from).ifPresent(own -> moveFactors(own, events));
        BindingOwner owner = new BindingOwner(DedicationMode.USER, from.value());
        view.pools().forEach(pool -> view.bindings().of(pool.id(), owner).ifPresent(own -> moveHost(own, events)));
        moveRoles(events);
        return events;
    }

    /** The record of another person with the new name stays, or a change of name would get around that factor. */
    private void moveFactors(UserFactors own, List<Event> events) {
        Optional<UserFactors> present = view.security().secondFactors().of(to);
        boolean hadName = view.security().linkedAccounts().of(to).stream()
                .anyMatch(link -> link.account().equals(account));
        if (present.isPresent() && !(hadName && present.get().factors().isEmpty())) {
            return;
        }
        UserFactors moved = new UserFactors(
                present.map(UserFactors::id).orElse(context.position()),
                to,
                own.factors(),
                own.wrongCodes(),
                own.lockedUntil(),
                own.link());
        // The former name keeps an empty record, so that a password alone cannot enroll under it.
        for (UserFactors changed : List.of(own.reset(Optional.empty()), moved)) {
            events.add(new Event.SecondFactorsChanged(changed, FactorChange.RENAMED, Optional.empty(), ""));
        }
    }

    private void moveHost(HostBinding own, List<Event> events) {
        HostBinding moved = new HostBinding(
                own.host(),
                own.pool(),
                new BindingOwner(DedicationMode.USER, to.value()),
                own.used(),
                context.position());
        events.add(new Event.BindingChanged(moved));
        view.host(own.host())
                .filter(host -> host.files()
                        .owner()
                        .filter(owner -> owner.isSame(own.owner(), view.names()))
                        .isPresent())
                .ifPresent(host ->
                        events.add(OwnersFiles.changed(host.with(host.files().of(moved)))));
    }

    private void moveRoles(List<Event> events) {
        String identity = USER + view.names().user(to);
        // A star in the new name would give the role to others.
        if (identity.indexOf('*') >= 0 || identity.length() > IdentityPattern.MAX_LENGTH) {
            return;
        }
        List<RoleGrant> own =
                view.roles().grants().stream().filter(this::isOfFormerName).toList();
        own.forEach(grant -> events.add(new Event.RoleRevoked(grant)));
        IdentityPattern pattern = new IdentityPattern(identity);
        own.stream()
                .map(RoleGrant::role)
                .distinct()
                .filter(role -> view.roles().find(pattern, role).isEmpty())
                .forEach(role -> events.add(new Event.RoleGranted(new RoleGrant(pattern, role, context.position()))));
    }

    private boolean isOfFormerName(RoleGrant grant) {
        String identity = grant.identity().value();
        return identity.startsWith(USER)
                && identity.indexOf('*') < 0
                && view.names().isSame(new UserName(identity.substring(USER.length())), from);
    }
}
