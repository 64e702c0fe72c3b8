package io.usher.core.command;

import io.usher.core.model.Range;
import io.usher.core.model.broker.FeatureLevel;
import java.util.List;

/**
 * Makes several changes of settings, all or none of them. Each one is decided as if those before it had been made.
 *
 * @param changes at most {@value #MAX}; none only to look for the answer to an earlier request
 * @param wanted fingerprint of what the caller sent: a retry reads another state, and so asks for other changes
 */
public record ChangeSettings(List<Command> changes, long wanted) implements Command {

    /** A larger batch would block callers on all brokers. */
    public static final int MAX = 2_000;

    private static final List<Class<? extends Command>> SETTINGS = List.of(
            UpdateSite.class,
            UpdateSiteConfig.class,
            UpdateBranding.class,
            UpdateSecuritySettings.class,
            CreateFolder.class,
            UpdateFolder.class,
            DeleteFolder.class,
            CreatePool.class,
            UpdatePool.class,
            DeletePool.class,
            CreateResource.class,
            UpdateResource.class,
            DeleteResource.class,
            CreateSchedule.class,
            UpdateSchedule.class,
            DeleteSchedule.class,
            SetNotificationRule.class,
            DeleteNotificationRule.class,
            GrantRole.class,
            RevokeRole.class,
            UpdateHost.class);

    /** Refuses commands whose effects on later ones are not known before they are executed. */
    public ChangeSettings {
        changes = List.copyOf(changes);
        Range.require("number of changes", changes.size(), 0, MAX);
        for (Command change : changes) {
            if (!SETTINGS.contains(change.getClass())) {
                throw new IllegalArgumentException(
                        change.getClass().getSimpleName() + " cannot be executed together with others");
            }
        }
    }

    @Override
    public FeatureLevel needs() {
        return changes.stream().map(Command::needs).max(FeatureLevel::compareTo).orElse(FeatureLevel.FIRST);
    }

    @Override
    public Command asked() {
        return new ChangeSettings(List.of(), wanted);
    }
}
