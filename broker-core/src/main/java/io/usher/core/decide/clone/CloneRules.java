package io.usher.core.decide.clone;

import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.Ruling;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.HostClone;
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
        return host.cloned().filter(HostClone::hasJoined).isPresent() && isBound(view, host);
    }

    static boolean isBound(BrokerView view, Host host) {
        return view.bindings().isInForce(view.pool(host.pool()).orElseThrow(), host.id());
    }

    /** Whether it is a clone that only an administrator may delete, or nobody. */
    public static boolean isKept(BrokerView view, Host host) {
        return host.isPersonal() || hasOwner(view, host);
    }

    /** Whether a clone that is to be deleted has become somebody's desktop since. */
    public static boolean isClaimed(BrokerView view, Host host) {
        boolean isOrderedByHand = host.power().orElseThrow().cause() == PowerCause.ADMINISTRATOR;
        return host.powerState() == PowerState.DELETING
                && (isOrderedByHand ? hasOwner(view, host) : isKept(view, host));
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
