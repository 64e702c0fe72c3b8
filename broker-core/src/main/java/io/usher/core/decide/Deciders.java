package io.usher.core.decide;

import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.assignment.AssignmentDecider;
import io.usher.core.decide.assignment.QueueDecider;
import io.usher.core.decide.authority.RotationDecider;
import io.usher.core.decide.clone.CloneDecider;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.CommandTable.Handler;
import io.usher.core.decide.common.Ruling;
import io.usher.core.decide.enrollment.CredentialDecider;
import io.usher.core.decide.enrollment.RenewalDecider;
import io.usher.core.decide.factor.SecondFactorDecider;
import io.usher.core.decide.gateway.AcmeDecider;
import io.usher.core.decide.gateway.GatewayDecider;
import io.usher.core.decide.health.HealthDecider;
import io.usher.core.decide.power.PowerDecider;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.BrokerView;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Passes each command to the decider with its rules. Reads the state, never writes it. */
public final class Deciders {

    private static final SortedMap<String, Handler> HANDLERS = byCommand(
            AcmeDecider.COMMANDS,
            CredentialDecider.COMMANDS,
            ActionDecider.COMMANDS,
            AssignmentDecider.COMMANDS,
            BindingDecider.COMMANDS,
            BrokerDecider.COMMANDS,
            CloneDecider.COMMANDS,
            FolderDecider.COMMANDS,
            GatewayDecider.COMMANDS,
            HealthDecider.COMMANDS,
            HostDecider.COMMANDS,
            InventoryDecider.COMMANDS,
            JoinTokenDecider.COMMANDS,
            LeaseDecider.COMMANDS,
            LoadDecider.COMMANDS,
            LogonDecider.COMMANDS,
            NotificationDecider.COMMANDS,
            PoolDecider.COMMANDS,
            PowerDecider.COMMANDS,
            QueueDecider.COMMANDS,
            RegistrationDecider.COMMANDS,
            RenewalDecider.COMMANDS,
            ResourceDecider.COMMANDS,
            RoleDecider.COMMANDS,
            RotationDecider.COMMANDS,
            ScalingDecider.COMMANDS,
            ScheduleDecider.COMMANDS,
            SecondFactorDecider.COMMANDS,
            SessionDecider.COMMANDS,
            SettingsDraft.COMMANDS,
            SignInDecider.COMMANDS,
            SiteDecider.COMMANDS,
            TicketDecider.COMMANDS);

    private Deciders() {}

    /** Decides a command; refuses it when the site does not have the feature level for it. */
    public static Ruling decide(BrokerView view, CommandContext context, Command command) {
        FeatureLevel present = view.featureLevel();
        if (!present.covers(command.needs())) {
            return Ruling.refuse(RefusalReason.FEATURE_LEVEL_TOO_LOW, "needed", command.needs(), "found", present);
        }
        Handler handler = HANDLERS.get(command.getClass().getSimpleName());
        Ruling ruling =
                Objects.requireNonNull(handler, "no decider lists this command").decide(view, context, command);
        return OwnersFiles.complete(view, ruling);
    }

    private static SortedMap<String, Handler> byCommand(CommandTable<?>... tables) {
        SortedMap<String, Handler> handlers = new TreeMap<>();
        Stream.of(tables).flatMap(CommandTable::rows).forEach(row -> {
            if (handlers.put(row.kind().getSimpleName(), row.handler()) != null) {
                throw new IllegalStateException(
                        "two deciders list " + row.kind().getSimpleName());
            }
        });
        return handlers;
    }
}
