package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.Site;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.LimitFinding;
import io.usher.core.model.host.ActionOrder;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.Route;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.LaunchOrder;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionAction;
import io.usher.core.model.session.SessionId;
import java.util.List;
import java.util.Optional;

/** The answer to a command that was executed. */
public sealed interface Answer extends Reply {

    /** The command was executed; there is no further data. */
    record Done() implements Answer {}

    /** The site after the command. */
    record SiteAnswer(Site site) implements Answer {}

    /** The broker after the command. */
    record BrokerAnswer(BrokerProfile broker) implements Answer {}

    /** The entry of the role table after the command. */
    record RoleAnswer(RoleGrant grant) implements Answer {}

    /** The credential after the command. */
    record CredentialAnswer(ProgramCredential credential) implements Answer {}

    /** The join token after the command. */
    record JoinTokenAnswer(JoinToken token) implements Answer {}

    /**
     * A broker may issue a certificate.
     *
     * @param issued the time of issue that it must have
     * @param latestEnd when it must end at the latest
     */
    record CertificatePermitted(LogTime issued, Optional<LogTime> latestEnd) implements Answer {}

    /** Whether an update has changed a sign-in that continues. */
    record SignInUpdated(boolean isChanged) implements Answer {}

    /** A user was signed out. */
    record UserSignedOut(int signIns) implements Answer {}

    /** Whether a sign-in has shown a second factor with this command. */
    record SecondFactorChecked(boolean accepted) implements Answer {}

    /** The pool after the command. */
    record PoolAnswer(Pool pool) implements Answer {}

    /** The resource after the command. */
    record ResourceAnswer(Resource resource) implements Answer {}

    /** The folder after the command. */
    record FolderAnswer(Folder folder) implements Answer {}

    /** The host after the command. */
    record HostAnswer(Host host) implements Answer {}

    /** The session after the command. */
    record SessionAnswer(Session session) implements Answer {}

    /**
     * The user has a session.
     *
     * @param endpoint address for the client, host:port
     * @param fence position of this assignment; identity of the ticket
     * @param expires until when the ticket may be redeemed
     * @param rule why this session
     * @param warnings exceeded limits of which the user is to be warned
     * @param routes public routes to the host, in order of preference; empty where none were set
     * @param hostOpensResource whether the ticket has a launch for the session helper
     */
    record Granted(
            SessionId session,
            UserName user,
            HostId host,
            String endpoint,
            HostIncarnation incarnation,
            Fence fence,
            LogTime expires,
            DecisionRule rule,
            List<LimitFinding> warnings,
            List<Route> routes,
            @AddedLater(level = 4) boolean hostOpensResource)
            implements Answer {

        public Granted {
            warnings = List.copyOf(warnings);
            routes = List.copyOf(routes);
        }
    }

    /**
     * The user has a place in the queue.
     *
     * @param deadline when the place expires, log time
     */
    record Queued(QueueEntryId entry, LogTime deadline) implements Answer {}

    /** The number of places in queues that were renewed or given up. */
    record QueueMoved(int entries) implements Answer {}

    /**
     * The user may enter; the session is theirs.
     *
     * @param launch empty if the host had no session helper when the ticket was issued
     */
    record Redeemed(
            SessionId session,
            UserName user,
            @AddedLater(level = 4) Optional<LaunchOrder> launch) implements Answer {}

    /**
     * An inventory was processed.
     *
     * @param asOf position of the inventory; every order requested before it is in the list
     * @param orders what the host has to do, in order of request
     * @param bindings which session each reported key belongs to
     */
    record InventoryTaken(LogPosition asOf, List<Order> orders, List<Binding> bindings) implements Answer {

        public InventoryTaken {
            orders = List.copyOf(orders);
            bindings = List.copyOf(bindings);
        }
    }

    /**
     * An action that a host has to execute.
     *
     * @param session empty for an action on the host itself
     * @param hostKey the host's name for the session; empty when the user has not arrived, then the ticket is void
     * @param message text to show; empty for other actions
     */
    record Order(
            Optional<SessionId> session,
            Optional<String> hostKey,
            SessionAction action,
            Optional<ActionOrder> message) {

        /** An order without a message. */
        public Order(SessionId session, Optional<String> hostKey, SessionAction action) {
            this(Optional.of(session), hostKey, action, Optional.empty());
        }
    }

    /**
     * Actions were requested.
     *
     * @param batch position that all of them have in their names
     * @param requested how many
     * @param skipped sessions or hosts for which the action is impossible at present
     * @param left matching ones for which there was no room; ask again
     */
    record ActionsRequested(LogPosition batch, int requested, int skipped, int left) implements Answer {}

    /** The session that a reported key belongs to. */
    record Binding(String hostKey, SessionId session) {}

    /** The binding after the command. */
    record BindingAnswer(HostBinding binding) implements Answer {}

    /** The number of hosts whose logon control has changed. */
    record LogonsControlled(int hosts) implements Answer {}

    /** The notification rule after the command. */
    record NotificationRuleAnswer(NotificationRule rule) implements Answer {}

    /** The schedule after the command. */
    record ScheduleAnswer(Schedule schedule) implements Answer {}

    /**
     * The leases and timeouts that expired.
     *
     * @param sessions how many leases were ended
     * @param loggedOff how many unattended sessions their hosts were told to end
     * @param timedOut how many actions count as not done
     */
    record LeasesExpired(int sessions, int loggedOff, int timedOut) implements Answer {}
}
