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

    /** A machine that never joined has nothing that its owner could lose. */
    public static boolean hasOwner(BrokerView view, Host host) {
        return host.cloned().filter(HostClone::hasJoined).isPresent()
                && isBound(view, host)
                && !isWrongKind(view, host);
    }

    /** See {@link Host#isWrongKind}. */
    public static boolean isWrongKind(BrokerView view, Host host) {
        return host.isWrongKind(view.pool(host.pool()).orElseThrow().settings(), view.featureLevel());
    }

    static boolean isBound(BrokerView view, Host host) {
        return view.bindings().isInForce(view.pool(host.pool()).orElseThrow(), host.id());
    }

    /** Whether it is a clone that only an administrator may delete, or nobody. */
    public static boolean isKept(BrokerView view, Host host) {
        return host.hasOwnersFiles() || hasOwner(view, host) || HomeFolders.keepsFiles(view, host);
    }

    /** Whether only an administrator may reset a machine, although its pool resets hosts after log-off. */
    public static boolean isKeptFromReset(BrokerView view, Host host) {
        return HomeFolders.keepsFiles(view, host) || (host.files().kept() && !isBound(view, host));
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

    /** Whether a machine that is to be deleted or reset may have got somebody's files since the order. */
    public static boolean isClaimed(BrokerView view, Host host) {
        boolean isOrderedByHand = host.power().orElseThrow().isOrderedByHand();
        if (host.powerState() == PowerState.RESETTING) {
            return !isOrderedByHand && isKeptFromReset(view, host);
        }
        return host.powerState() == PowerState.DELETING
                && (isOrderedByHand ? hasOwner(view, host) : isKept(view, host) || needsAsking(view, host));
    }

    public static boolean isRestored(BrokerView view, Host host) {
        return view.pool(host.pool()).orElseThrow().rollout().restored();
    }

    /** A host that is removed no longer counts for the maximum, so its machine must be gone, or past deleting. */
    public static Optional<Ruling> refuseRemoval(Host host) {
        return host.power()
                .filter(power -> power.cloned().isPresent() && !power.hasFailed(PowerAction.DELETE))
                .map(power -> refuse(host, "it has a machine; run 'usher host reset', or lower --max-machines"));
    }

    /** The advice says why the request cannot be carried out, or what to do instead. */
    public static Ruling refuse(Host host, String advice) {
        return Ruling.refuse(RefusalReason.HOST_FROM_TEMPLATE, "host", host.id(), "advice", advice);
    }
}
