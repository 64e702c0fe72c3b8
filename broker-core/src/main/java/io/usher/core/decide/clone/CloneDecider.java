package io.usher.core.decide.clone;

import io.usher.core.command.Answer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.EnrollClone;
import io.usher.core.command.PermitClone;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.ResumePool;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Refusals;
import io.usher.core.decide.common.Ruling;
import io.usher.core.decide.enrollment.Joining;
import io.usher.core.event.Event;
import io.usher.core.event.HostChange;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.PowerPermit;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.Optional;

/**
 * Rules of the commands for clones. Each is created once and never leaks, because of three rules: its identity is
 * committed before a driver is called; drivers are called only within a permit; and it is not deleted until that is
 * over.
 */
public final class CloneDecider {
    public static final CommandTable<CloneDecider> COMMANDS = CommandTable.of(CloneDecider::new)
            .on(EnrollClone.class, CloneDecider::enroll)
            .on(PermitClone.class, CloneDecider::permit)
            .on(ResumePool.class, CloneDecider::resume);

    private final BrokerView view;
    private final CommandContext context;

    private CloneDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling permit(PermitClone command) {
        Optional<Host> found = view.host(command.host())
                .filter(host -> host.powerState() == PowerState.CREATING && !CloneRules.isRestored(view, host))
                .filter(host -> host.power().orElseThrow().order().equals(command.order()));
        Optional<HostClone> prepared = found.flatMap(Host::cloned)
                .map(clone -> clone.prepared(command.identity(), command.tokenSha256()))
                .filter(clone -> clone.tokens().size() <= HostClone.MAX_TOKENS);
        if (prepared.isEmpty()) {
            return Ruling.refuse(RefusalReason.STALE_POWER_ORDER, "host", command.host());
        }
        LogTime expires = context.now().plus(command.limit());
        PowerPermit permit = prepared.get()
                .creation()
                .map(earlier -> new PowerPermit(expires.max(earlier.expires()), true))
                .orElse(new PowerPermit(expires, false));
        Host host = found.orElseThrow().with(prepared.get().withCreation(Optional.of(permit)));
        return Refusals.machineInUse(view, host.machine(), other -> !other.id().equals(host.id()))
                .orElseGet(() -> Ruling.answer(new Answer.HostAnswer(host), changed(host)));
    }

    /** The hypervisor shows the token to its operators, so it works only while its machine is expected. */
    private Ruling enroll(EnrollClone command) {
        Optional<Host> found = view.host(command.host()).filter(this::isExpected);
        Optional<HostClone> clone = found.flatMap(Host::cloned)
                .filter(known -> known.tokens().contains(command.tokenSha256()))
                .filter(known -> known.keySha256().stream().allMatch(command.keySha256()::equals));
        if (clone.isEmpty()) {
            return Ruling.refuse(RefusalReason.JOIN_TOKEN_WRONG, "token", "of host " + command.host());
        }
        Host host = found.orElseThrow().with(clone.get().joined(command.tokenSha256(), command.keySha256()));
        Ruling enrolled = new Joining(
                        view, context.now(), JoinPurpose.HOST, host.id().value(), command.keySha256())
                .asClone(host.pool());
        return enrolled.reply() instanceof Refusal ? enrolled : enrolled.with(changed(host));
    }

    private boolean isExpected(Host host) {
        Duration timeout =
                view.pool(host.pool()).orElseThrow().settings().powerPolicy().startTimeout();
        return host.powerState().isComingUp()
                && host.power().orElseThrow().since().plus(timeout).isAfter(context.now());
    }

    private Ruling resume(ResumePool command) {
        return view.pool(command.id())
                .map(pool -> pool.with(pool.rollout().resumed()))
                .map(pool -> Ruling.answer(new Answer.PoolAnswer(pool), new Event.PoolChanged(pool)))
                .orElseGet(() -> Ruling.refuse(RefusalReason.POOL_NOT_FOUND, "pool", command.id()));
    }

    private static Event changed(Host host) {
        return new Event.HostChanged(host, HostChange.POWER_CHANGED);
    }
}
