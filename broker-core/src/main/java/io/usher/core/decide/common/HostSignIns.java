package io.usher.core.decide.common;

import io.usher.core.command.RefusalReason;
import io.usher.core.event.Event;
import io.usher.core.event.Event.GroupsForgotten;
import io.usher.core.event.Event.SignInRemoved;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a host has said about users counts only as long as the site trusts the host. */
public final class HostSignIns {

    private static final String AGENTS = "ou:agents";

    private HostSignIns() {}

    /** Time may have passed since the host accepted the password. */
    public static Optional<Ruling> refuseUnlessUp(BrokerView view, HostId id) {
        Optional<Host> host = view.host(id);
        if (host.isEmpty()) {
            return Optional.of(Ruling.refuse(RefusalReason.HOST_NOT_FOUND, "host", id));
        }
        return host.get().isUp()
                ? Optional.empty()
                : Optional.of(Ruling.refuse(RefusalReason.HOST_IS_LOST, "host", id));
    }

    public static List<Event> endByRemoval(BrokerView view, HostId host) {
        return end(view, host::equals);
    }

    public static List<Event> endByRevocation(BrokerView view, RevokedHolder holder) {
        return holder.unit().equals(AGENTS) ? end(view, host -> name(host).equals(holder.name())) : List.of();
    }

    /** A revoked host counts as up until its lease ends, so a sign-in that was under way may have been completed. */
    public static List<Event> endByLoss(BrokerView view, Host host) {
        boolean wasRevoked = view.roles()
                .isRevoked(List.of(name(host.id()), AGENTS), host.status().since());
        return wasRevoked ? end(view, host.id()::equals) : List.of();
    }

    private static String name(HostId host) {
        return "cn:" + host.value();
    }

    private static List<Event> end(BrokerView view, Predicate<HostId> isDistrusted) {
        Stream<Event> signIns = view.security().signIns().all().stream()
                .filter(signIn -> signIn.claims().host().filter(isDistrusted).isPresent())
                .map(signIn -> new SignInRemoved(signIn.id()));
        Stream<Event> groups = view.security().knownGroups().all().stream()
                .filter(known -> known.host().filter(isDistrusted).isPresent())
                .map(known -> new GroupsForgotten(known.id()));
        return Stream.concat(signIns, groups).toList();
    }
}
