package io.usher.node.api.consequence;

import io.usher.core.event.Event;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.EffectiveHostPolicy;
import io.usher.core.model.host.EffectiveValue;
import io.usher.core.model.host.Host;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import io.usher.core.state.LogOffTime;
import io.usher.proto.v1.Consequence.Kind;

/** Which sessions a change ends, by an order or through a shorter timeout. */
record SessionEffects(Transition change, Findings found) {

    private static final Effect ENDED = Effect.notice(Kind.KIND_SESSIONS_ENDED, "ends the sessions of");
    private static final Effect OVERDUE =
            Effect.grave(Kind.KIND_SESSIONS_ENDED, "logs these sessions off at once, with their unsaved work");
    private static final Effect SOONER = Effect.notice(
            Kind.KIND_SESSIONS_ENDED, "logs disconnected or unused sessions off sooner, existing ones too, on");

    void find() {
        change.events(Event.SessionChanged.class).stream()
                .map(Event.SessionChanged::session)
                .filter(session -> session.state() == SessionState.ENDED || session.isLoggingOff())
                .forEach(session -> add(ENDED, session));
        change.events(Event.ActionChanged.class).stream()
                .filter(event -> event.action().kind() == ActionKind.REBOOT)
                .flatMap(event -> change.before().sessionsOn(event.action().host()).stream())
                .forEach(session -> add(ENDED, session));
        boolean isInherited = !change.after()
                .siteSettings()
                .hosts()
                .equals(change.before().siteSettings().hosts());
        for (Host host : isInherited ? change.after().hosts() : change.hosts()) {
            change.before().host(host.id()).ifPresent(was -> timeouts(was, host));
        }
    }

    private void timeouts(Host was, Host host) {
        EffectiveHostPolicy before = change.before().policyOf(was);
        EffectiveHostPolicy after = change.after().policyOf(host);
        if (!isShorter(after.disconnectedSeconds(), before.disconnectedSeconds())
                && !isShorter(after.lingerSeconds(), before.lingerSeconds())) {
            return;
        }
        found.add(SOONER, "hosts/" + host.id(), host.id().value());
        change.before().sessionsOn(host.id()).stream()
                .filter(session -> isOverdue(session, change.after()) && !isOverdue(session, change.before()))
                .forEach(session -> add(OVERDUE, session));
    }

    private boolean isOverdue(Session session, BrokerView view) {
        return LogOffTime.of(view, session)
                .filter(time -> !time.isAfter(change.now()))
                .isPresent();
    }

    /** Zero means never. */
    private static boolean isShorter(EffectiveValue after, EffectiveValue before) {
        return after.value() > 0 && (before.value() == 0 || after.value() < before.value());
    }

    private void add(Effect effect, Session session) {
        found.add(effect, "sessions/" + session.id(), session.user() + " on " + session.host());
    }
}
