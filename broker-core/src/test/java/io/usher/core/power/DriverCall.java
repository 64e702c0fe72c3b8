package io.usher.core.power;

import io.usher.core.command.Answer;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.ReportPower;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.power.PowerAction;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/**
 * The work of one primary on one order, in steps between which anything may happen. It goes on after the primary was
 * deposed, and its driver may hang, fail, or only ask the guest to shut down.
 */
final class DriverCall {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Farm farm;
    private final Guest guest;
    private final LogPosition order;
    private final PowerAction action;
    private final LogTime deadline;
    private boolean isPermitted;
    private boolean isConfirmed;

    /** @param skipsPermit a planted bug: the primary trusts what it has read */
    DriverCall(Farm farm, Guest guest, PowerAction action, boolean skipsPermit) {
        this.farm = farm;
        this.guest = guest;
        this.action = action;
        order = farm.power(guest.id.value()).order();
        deadline = farm.now().plus(LIMIT);
        isPermitted = action == PowerAction.START || skipsPermit;
    }

    /** Takes a step, and returns whether it was the last. */
    boolean step(Random random) {
        if (!isPermitted) {
            isPermitted = farm.apply(new PermitPowerCall(guest.id, order, LIMIT)) instanceof Answer;
            return !isPermitted;
        }
        // A late start harms no user, so it has no deadline.
        boolean isOver = action != PowerAction.START && !deadline.isAfter(farm.now());
        if (isConfirmed || isOver || random.nextInt(8) == 0) {
            boolean primaryDies = random.nextInt(8) == 0;
            if (!primaryDies) {
                farm.apply(new ReportPower(guest.id, order, isConfirmed ? Optional.empty() : Optional.of("no answer")));
            }
            return true;
        }
        if (action == PowerAction.STOP && random.nextBoolean()) {
            guest.beginShutdown();
            isConfirmed = !guest.isRunning();
        } else {
            guest.obey(action);
            isConfirmed = true;
        }
        return false;
    }
}
