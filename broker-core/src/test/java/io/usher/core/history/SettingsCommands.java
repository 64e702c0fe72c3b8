package io.usher.core.history;

import io.usher.core.command.ChangeSettings;
import io.usher.core.command.Command;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Several changes of settings together; often one of them is in the way of the others. */
final class SettingsCommands {

    private final Chance chance;
    private final List<Function<BrokerView, Command>> kinds;

    SettingsCommands(Chance chance, AdminCommands admin, FilterCommands filters) {
        this.chance = chance;
        ScheduleCommands schedules = new ScheduleCommands(chance);
        kinds = List.of(
                view -> admin.createPool(chance.oneOf(Names.POOLS)),
                admin::updatePool,
                view -> admin.deletePool(),
                view -> admin.createResource(chance.oneOf(Names.RESOURCES)),
                admin::updateResource,
                view -> admin.deleteResource(),
                view -> filters.createFolder(),
                view -> filters.updateFolder(),
                view -> filters.deleteFolder(),
                schedules::create,
                view -> schedules.delete(),
                admin::updateSite,
                admin::updateHost,
                admin::updateHost,
                view -> admin.grantRole(),
                view -> admin.revokeRole());
    }

    Command next(BrokerView view) {
        List<Command> changes = new ArrayList<>();
        int count = chance.between(1, 4);
        for (int i = 0; i < count; i++) {
            changes.add(chance.oneOf(kinds).apply(view));
        }
        return new ChangeSettings(changes, chance.between(1, 1_000_000));
    }
}
