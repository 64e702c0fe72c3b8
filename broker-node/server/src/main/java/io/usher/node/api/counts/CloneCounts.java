package io.usher.node.api.counts;

import io.usher.core.model.host.Host;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.power.Rollout;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.state.BrokerView;
import io.usher.node.condition.Problem;
import java.util.ArrayList;
import java.util.List;

/**
 * The machines that a pool has created.
 *
 * @param outdated those that the current version is yet to replace
 * @param released personal desktops without an owner
 * @param onTrial those of the version on trial
 */
public record CloneCounts(int machines, int outdated, int released, int onTrial) {
    /** Reads each host of the pool. */
    public static CloneCounts of(Pool pool, BrokerView view) {
        Rollout rollout = pool.rollout();
        int machines = 0;
        int outdated = 0;
        int released = 0;
        int onTrial = 0;
        for (Host host : view.hostsOf(pool.id())) {
            if (host.cloned().isPresent()) {
                int version = host.cloned().get().version();
                boolean isBound = view.bindings().isInForce(pool, host.id());
                boolean isInUse = rollout.inUse().anyMatch(known -> known.number() == version);
                machines++;
                outdated += isInUse || isBound || host.isPersonal() ? 0 : 1;
                released += host.isPersonal() && !isBound ? 1 : 0;
                onTrial += rollout.isTrial(version) ? 1 : 0;
            }
        }
        return new CloneCounts(machines, outdated, released, onTrial);
    }

    /** Returns a sentence for each problem of the pool's template that needs an administrator. */
    public List<Problem> warnings(Pool pool) {
        Rollout rollout = pool.rollout();
        List<Problem> warnings = new ArrayList<>();
        if (rollout.restored()) {
            warnings.add(new Problem(
                    "pool " + pool.id() + " creates and deletes no machines since the site was restored or rolled back",
                    "run 'usher pool check " + pool.id() + "', then 'usher pool resume " + pool.id() + "'"));
        }
        rollout.inUse().filter(TemplateVersion::isFailing).forEach(version -> warnings.add(paused(pool, version)));
        if (rollout.trial().isPresent()
                && onTrial == 0
                && machines >= pool.settings().powerPolicy().machineLimit()) {
            warnings.add(new Problem(
                    "pool " + pool.id() + " has no room for a trial clone of "
                            + rollout.trial().get().template(),
                    "raise --max-machines, or delete an empty machine with 'usher host reset'"));
        }
        return warnings;
    }

    private static Problem paused(Pool pool, TemplateVersion version) {
        PowerFailure failure = version.failure().orElseThrow();
        return new Problem(
                "pool " + pool.id() + " has paused after " + failure.count() + " failed clones of " + version.template()
                        + ": " + failure.reason(),
                "after a repair, run 'usher pool resume " + pool.id() + "'");
    }
}
