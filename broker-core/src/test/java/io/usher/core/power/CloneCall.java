package io.usher.core.power;

import io.usher.core.command.Answer;
import io.usher.core.command.MarkHostOff;
import io.usher.core.command.PermitClone;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.Reply;
import io.usher.core.command.ReportPower;
import io.usher.core.forecast.DuePower;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.power.Presence;
import io.usher.core.model.power.Presence.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/**
 * The work of one primary on one order for a clone, in steps between which anything may happen. It goes on after the
 * primary was deposed. Its driver may fail, fail although the call had its effect, or report an effect that it lacked.
 */
final class CloneCall {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Each takes away a rule that the primary has to keep. */
    enum Bug {
        NONE,
        IGNORES_THE_MARK,
        TRUSTS_THE_DRIVER,
        DELETES_WITHOUT_PERMIT,
        KEEPS_ITS_OWN_IDENTITY,
        SEARCHES_NO_DESKTOPS
    }

    private enum Driver {
        WORKS,
        FAILS,
        FAILS_AFTERWARDS,
        DOES_NOTHING
    }

    private final Farm farm;
    private final Hypervisor hypervisor;
    private final Host host;
    private final LogPosition order;
    private final PowerAction action;
    private final Bug bug;
    private final LogTime deadline;
    private CloneIdentity identity;
    private String token = "";
    private boolean isPermitted;
    private boolean hasCalled;

    private CloneCall(Farm farm, Host host, PowerAction action, Bug bug) {
        this.farm = farm;
        this.host = host;
        this.action = action;
        this.bug = bug;
        hypervisor = farm.hypervisor();
        order = host.power().orElseThrow().order();
        deadline = farm.now().plus(LIMIT);
        identity = action == PowerAction.CREATE ? hypervisor.newIdentity() : identity(host);
        isPermitted = !needsPermit();
    }

    private boolean needsPermit() {
        return action != PowerAction.START && !(action == PowerAction.DELETE && bug == Bug.DELETES_WITHOUT_PERMIT);
    }

    /** Begins the call that is due for a host. A probe needs no steps, so it is done at once. */
    static Optional<CloneCall> due(Farm farm, HostId id, Bug bug) {
        Host host = farm.host(id.value());
        boolean isOff = farm.hypervisor().guestOf(host).filter(Guest::isRunning).isEmpty();
        if (isOff && DuePower.needsProbe(farm.view(), host, farm.now())) {
            farm.apply(new MarkHostOff(id, host.power().orElseThrow().order()));
            return Optional.empty();
        }
        return DuePower.action(farm.view(), host, farm.now()).map(action -> new CloneCall(farm, host, action, bug));
    }

    /** With a driver that works. */
    void finish() {
        boolean isOver = false;
        while (!isOver) {
            isOver = step(Driver.WORKS);
        }
    }

    /** Takes a step, and returns whether it was the last. */
    boolean step(Random random) {
        boolean primaryDies = random.nextInt(16) == 0;
        return primaryDies || step(random.nextInt(6) > 0 ? Driver.WORKS : Driver.values()[1 + random.nextInt(3)]);
    }

    private boolean step(Driver driver) {
        if (!isPermitted) {
            isPermitted = obtainPermit();
            if (isPermitted && action == PowerAction.DELETE) {
                hypervisor.permitDeletion(identity);
            }
            return !isPermitted;
        }
        if (driver == Driver.FAILS || (needsPermit() && !deadline.isAfter(farm.now()))) {
            return report(Optional.of("no answer"));
        }
        Step next = look();
        if (next == Step.FAIL) {
            return report(Optional.of(action == PowerAction.START ? PowerFailure.GONE : "the id is taken"));
        }
        if (next == Step.DONE) {
            return report(Optional.empty());
        }
        if (driver != Driver.DOES_NOTHING) {
            call();
        }
        hasCalled = true;
        return driver == Driver.FAILS_AFTERWARDS && report(Optional.of("no answer"));
    }

    private Step look() {
        boolean isStopped = hypervisor.guestOf(host).filter(Guest::isRunning).isEmpty();
        boolean needsNoLook = action == PowerAction.START || bug == Bug.TRUSTS_THE_DRIVER;
        if (hasCalled && (action == PowerAction.STOP ? isStopped : needsNoLook)) {
            return Step.DONE;
        }
        Presence found = hypervisor.inspect(identity);
        return (bug == Bug.IGNORES_THE_MARK && found == Presence.FOREIGN ? Presence.OURS : found)
                .next(action, hasCalled);
    }

    private void call() {
        if (action == PowerAction.CREATE) {
            hypervisor.create(host, identity, token);
        } else {
            hypervisor.obey(identity, action);
        }
    }

    private boolean obtainPermit() {
        if (action != PowerAction.CREATE) {
            return farm.apply(new PermitPowerCall(host.id(), order, LIMIT)) instanceof Answer;
        }
        token = Hypervisor.hash("token " + identity.uuid());
        Reply reply = farm.apply(new PermitClone(host.id(), order, identity, token, LIMIT));
        if (reply instanceof Answer.HostAnswer answer && bug != Bug.KEEPS_ITS_OWN_IDENTITY) {
            identity = identity(answer.host());
        }
        return reply instanceof Answer;
    }

    private boolean report(Optional<String> failure) {
        farm.apply(new ReportPower(host.id(), order, failure));
        return true;
    }

    private static CloneIdentity identity(Host host) {
        return host.cloned().flatMap(HostClone::identity).orElseThrow();
    }
}
