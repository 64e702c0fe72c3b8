package io.usher.core.decide.clone;

import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.Ruling;
import io.usher.core.decide.health.HomeFolders;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerState;
import io.usher.core.state.BrokerView;
import java.util.Optional;

/** What protects clones, whoever asks. */
public final class CloneRules {
    private CloneRules() {}

    /** See {@link Host#isWrongKind}. */
    public static boolean isWrongKind(BrokerView view, Host host) {
        return host.isWrongKind(view.pool(host.pool()).orElseThrow().settings(), view.featureLevel());
    }

    /**
     * Whether a clone has to run before its pool may delete it. The brokers may have been rolled back to a time when it
     * was unused, and only its agent can tell. One that has never worked gets two starts.
     */
    public static boolean needsAsking(BrokerView view, Host host) {
        HostPower power = host.power().orElseThrow();
        if (!view.featureLevel().covers(FeatureLevel.KEPT_MACHINES)
                || host.isUp()
                || host.machine().isEmpty()
                || power.stopRequested()) {
            return false;
        }
        HostClone clone = host.cloned().orElseThrow();
        boolean mayKeepFiles = clone.personal() || HomeFolders.keepsFiles(view, host.used());
        if (clone.stage() == CloneStage.PROVEN) {
            return mayKeepFiles;
        }
        // A shared clone passes its trial only if the home folders are elsewhere.
        boolean isTrial = view.pool(host.pool()).orElseThrow().rollout().isTrial(clone.version());
        return mayKeepFiles && (clone.personal() || !isTrial) && !power.hasFailedRepeatedly(PowerAction.START);
    }

    /**
     * Whether a deletion waits until the agent has reported after the order. Brokers that were rolled back would
     * otherwise delete the machine before its agent has reached them.
     */
    public static boolean awaitsReport(BrokerView view, Host host) {
        if (host.powerState() != PowerState.DELETING || !view.featureLevel().covers(FeatureLevel.KEPT_MACHINES)) {
            return false;
        }
        HostPower power = host.power().orElseThrow();
        return host.isUp()
                && !power.isOrderedByHand()
                && power.cause() != PowerCause.LOG_OFF
                && !power.stopRequested()
                && (host.status().epoch() == 0
                        || host.status().load().reported().compareTo(power.order()) < 0);
    }

    /** Whether an order to delete or reset a machine is void, since it may hold a user's files by now. */
    public static boolean isErasureVoid(BrokerView view, Host host) {
        HostPower power = host.power().orElseThrow();
        if (power.state() == PowerState.RESETTING) {
            return !power.isOrderedByHand() && !Protection.fromReset(view, host).yieldsToPool();
        }
        if (power.state() != PowerState.DELETING) {
            return false;
        }
        Protection protection = Protection.fromDeletion(view, host);
        return power.isOrderedByHand()
                ? !protection.yieldsToAdministrator()
                : !protection.yieldsToPool() || needsAsking(view, host) || isFromLostHistory(view, host);
    }

    /** The report that a restored site has of such a host says nothing about the time since the backup. */
    private static boolean isFromLostHistory(BrokerView view, Host host) {
        HostPower power = host.power().orElseThrow();
        return view.featureLevel().covers(FeatureLevel.KEPT_MACHINES)
                && host.isUp()
                && power.cause() == PowerCause.EXTERNAL
                && !power.stopRequested();
    }

    public static boolean isRestored(BrokerView view, Host host) {
        return view.pool(host.pool()).orElseThrow().rollout().restored();
    }

    /**
     * A host that is removed no longer counts for the maximum, so its machine must be gone, or past deleting. One
     * without a machine would be added again at once.
     */
    public static Optional<Ruling> refuseRemoval(BrokerView view, Host host) {
        if (host.isAbsent()
                && view.featureLevel().covers(FeatureLevel.KEPT_MACHINES)
                && view.pool(host.pool())
                        .orElseThrow()
                        .settings()
                        .powerPolicy()
                        .template()
                        .isPresent()) {
            return Optional.of(refuse(
                    host,
                    "the pool would add it again, so lower --max-machines, or run 'usher pool update " + host.pool()
                            + " --no-template'"));
        }
        return host.power()
                .filter(power -> power.cloned().isPresent() && !power.hasFailed(PowerAction.DELETE))
                .map(power -> refuse(host, "it has a machine; run 'usher host reset', or lower --max-machines"));
    }

    /** The advice says why the request cannot be carried out, or what to do instead. */
    public static Ruling refuse(Host host, String advice) {
        return Ruling.refuse(RefusalReason.HOST_FROM_TEMPLATE, "host", host.id(), "advice", advice);
    }
}
