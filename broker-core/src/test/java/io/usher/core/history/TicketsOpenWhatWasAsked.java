package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer.Redeemed;
import io.usher.core.command.AssignSession;
import io.usher.core.command.RedeemTicket;
import io.usher.core.model.LogTime;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.LaunchOrder;
import io.usher.core.model.session.ReturnTarget;
import io.usher.core.model.session.SessionId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The launch of an arrival is that of the request for its ticket, and starts only what counts for its limit. */
final class TicketsOpenWhatWasAsked implements Invariant {
    private record Ticket(AssignSession request, boolean hasLaunch, LogTime reservedUntil) {}

    private final Map<Fence, Ticket> issued = new TreeMap<>();

    @Override
    public void check(Transition t) {
        t.granted().ifPresent(granted -> {
            boolean hasHelper =
                    NaiveLaunches.capabilities(t.before(), granted.host()).sessionHelper();
            assertThat(granted.hostOpensResource()).isEqualTo(hasHelper);
            LogTime until = granted.expires().plus(t.view().siteSettings().lostAfter());
            issued.put(granted.fence(), new Ticket(t.asked().orElseThrow(), hasHelper, until));
        });
        if (!t.isRepeated()
                && t.step().command() instanceof RedeemTicket redeem
                && t.outcome().reply() instanceof Redeemed redeemed
                && issued.containsKey(redeem.fence())) {
            Ticket ticket = issued.get(redeem.fence());
            assertThat(redeemed.launch().isPresent()).isEqualTo(ticket.hasLaunch());
            redeemed.launch().ifPresent(order -> check(t, ticket, order, redeemed.session()));
        }
    }

    private static void check(Transition t, Ticket ticket, LaunchOrder order, SessionId session) {
        assertThat(order.resource()).isEqualTo(ticket.request().resource());
        Optional<Resource> resource = t.view().resource(order.resource());
        Optional<ReturnTarget> target = ticket.request().returnTo();
        if (resource.isEmpty() || target.filter(ReturnTarget::reconnect).isPresent()) {
            assertThat(order.kind()).isEqualTo(LaunchOrder.Kind.NONE);
        } else if (target.isPresent()) {
            assertThat(order.kind()).isEqualTo(LaunchOrder.Kind.RAISE);
        } else if (order.kind() == LaunchOrder.Kind.RAISE) {
            assertThat(ticket.reservedUntil()).isLessThanOrEqualTo(t.outcome().time());
        } else {
            assertThat(order.kind().name()).isEqualTo(resource.get().kind().name());
            assertThat(NaiveLaunches.counted(
                            Transition.session(t.before(), session).orElseThrow()))
                    .contains(order.resource());
            assertThat(NaiveLaunches.counted(
                            Transition.session(t.after(), session).orElseThrow()))
                    .contains(order.resource());
        }
    }
}
