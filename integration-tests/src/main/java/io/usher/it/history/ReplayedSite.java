package io.usher.it.history;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.usher.core.Broker;
import io.usher.core.Outcome;
import io.usher.core.command.Answer;
import io.usher.core.command.Answer.Binding;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.Refusal;
import io.usher.core.command.Reply;
import io.usher.core.command.ReportInventory;
import io.usher.core.event.Event;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.node.api.counts.HostCounts;
import io.usher.node.api.mapping.AgentMapping;
import io.usher.node.api.mapping.BindingMapping;
import io.usher.node.api.mapping.BrokerMapping;
import io.usher.node.api.mapping.FolderMapping;
import io.usher.node.api.mapping.HostMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.PoolMapping;
import io.usher.node.api.mapping.QueueMapping;
import io.usher.node.api.mapping.ResourceMapping;
import io.usher.node.api.mapping.RoleMapping;
import io.usher.node.api.mapping.ScheduleMapping;
import io.usher.node.api.mapping.SessionMapping;
import io.usher.node.api.mapping.SiteMapping;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.Session;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Replays the committed commands through the core in this process, which no fault and no planted bug affects, to find
 * the state that the site must have. The decisions of the core are covered by the tests of broker-core.
 */
final class ReplayedSite {

    private final Broker core = Broker.empty();

    /** The result of a command. */
    record Step(ExpectedAnswer answer, List<ObservedChange> changes) {}

    /** Applies the next command of the log. */
    Step apply(CommittedCommand next) {
        LogTime time =
                next.position().ordinal() == 0 ? next.stamped() : core.view().now();
        Outcome outcome =
                core.apply(new CommandContext(next.position(), time, next.request(), next.origin()), next.command());
        List<ObservedChange> changes = outcome.events().stream()
                .filter(Event.SessionChanged.class::isInstance)
                .map(event -> SessionMapping.changed((Event.SessionChanged) event))
                .map(event -> new ObservedChange(next.position(), event.getChange(), event.getSession()))
                .toList();
        return new Step(answer(outcome.reply(), next.command()), changes);
    }

    private ExpectedAnswer answer(Reply reply, Command command) {
        if (reply instanceof Refusal refusal) {
            Map<String, String> details =
                    refusal.details().stream().collect(Collectors.toMap(Refusal.Detail::key, Refusal.Detail::value));
            return new ExpectedAnswer.Refused(refusal.reason(), details);
        }
        if (reply instanceof Answer.InventoryTaken taken
                && command instanceof ReportInventory inventory
                && inventory.partial().isPresent()) {
            var full = new Answer.InventoryTaken(taken.asOf(), taken.orders(), bindings(inventory.host()));
            return new ExpectedAnswer.Partial(
                    AgentMapping.toProto(taken, inventory.epoch()), AgentMapping.toProto(full, inventory.epoch()));
        }
        return new ExpectedAnswer.Done(Responses.comparable(body((Answer) reply, command)));
    }

    private List<Binding> bindings(HostId host) {
        return view().sessionsOn(host).stream()
                .flatMap(session -> session.status().hostKey().map(key -> new Binding(key, session.id())).stream())
                .sorted(Comparator.comparing(Binding::hostKey))
                .toList();
    }

    private static Message body(Answer answer, Command command) {
        if (answer instanceof Answer.Granted granted) {
            return SessionMapping.toProto(granted, "");
        }
        if (answer instanceof Answer.Queued queued) {
            return QueueMapping.ended(queued);
        }
        if (answer instanceof Answer.SessionAnswer typed) {
            return SessionMapping.toProto(typed.session());
        }
        if (answer instanceof Answer.Redeemed redeemed) {
            return AgentMapping.admitted(redeemed.user(), ((RedeemTicket) command).epoch());
        }
        if (answer instanceof Answer.InventoryTaken taken) {
            return AgentMapping.toProto(taken, ((ReportInventory) command).epoch());
        }
        return settings(answer);
    }

    private static Message settings(Answer answer) {
        if (answer instanceof Answer.HostAnswer typed) {
            return HostMapping.toProto(typed.host());
        }
        if (answer instanceof Answer.PoolAnswer typed) {
            return PoolMapping.toProto(typed.pool());
        }
        if (answer instanceof Answer.ResourceAnswer typed) {
            return ResourceMapping.toProto(typed.resource());
        }
        if (answer instanceof Answer.FolderAnswer typed) {
            return FolderMapping.toProto(typed.folder());
        }
        if (answer instanceof Answer.BindingAnswer typed) {
            return BindingMapping.toProto(typed.binding());
        }
        if (answer instanceof Answer.ScheduleAnswer typed) {
            return ScheduleMapping.toProto(typed.schedule());
        }
        if (answer instanceof Answer.SiteAnswer typed) {
            return SiteMapping.toProto(typed.site());
        }
        if (answer instanceof Answer.RoleAnswer typed) {
            return RoleMapping.toProto(typed.grant());
        }
        if (answer instanceof Answer.BrokerAnswer typed) {
            return BrokerMapping.toProto(typed.broker());
        }
        return Empty.getDefaultInstance();
    }

    /** The live sessions in order of creation, as the API shows them. */
    List<Session> sessions() {
        return view().sessions().stream().map(SessionMapping::toProto).toList();
    }

    /** A session that is live or ended not long ago. */
    Optional<Session> session(String name) {
        return view().session(Names.session(name)).map(SessionMapping::toProto);
    }

    /** Returns the hosts, with the values that follow from their pools and sessions. */
    List<Host> hosts() {
        return view().hosts().stream()
                .map(host -> HostMapping.toProto(HostCounts.of(host, view())))
                .toList();
    }

    /** Whether the host, hosts/{host}, has more sessions than seats; counted here, not by the core. */
    boolean isOverCapacity(String name) {
        return view().host(Names.host(name))
                .filter(host -> view().sessions().stream()
                                .filter(session -> session.host().equals(host.id()))
                                .count()
                        > view().policyOf(host).maxSessions().value())
                .isPresent();
    }

    /** Returns another session that the user has in a pool with at most one session per user, apart from lost ones. */
    Optional<String> secondSession(Session session) {
        boolean single = view().pool(Names.pool(session.getPool()))
                .filter(pool -> pool.settings().sessions().oneSessionPerUser())
                .isPresent();
        return view().sessionsOf(new UserName(session.getUser())).stream()
                .map(SessionMapping::toProto)
                .filter(other -> single && other.getPool().equals(session.getPool()))
                .filter(other -> !other.getName().equals(session.getName()))
                .filter(other -> other.getState() != Session.State.STATE_LOST)
                .map(Session::getName)
                .findFirst();
    }

    private BrokerView view() {
        return core.view();
    }
}
