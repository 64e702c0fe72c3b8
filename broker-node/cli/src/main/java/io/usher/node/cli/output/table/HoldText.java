package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Cell;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostHold;
import io.usher.proto.v1.LogonControl;
import java.util.Optional;

/** Why the files on a host keep new users from it. */
public final class HoldText {

    private HoldText() {}

    /** For the column of the logon control, where that would say that the host takes users. */
    static Optional<Cell> cell(Host host) {
        return host.hasHold() && host.getLogonControl() == LogonControl.LOGON_CONTROL_ENABLED
                ? Optional.of(new Cell("held (" + host.getHold().getReason() + ")", Cell.Tone.ATTENTION))
                : Optional.empty();
    }

    /** The reason, and what to do. */
    public static Optional<String> hint(Host host) {
        HostHold hold = host.getHold();
        return host.hasHold()
                ? Optional.of(Cell.of("Gets no new user: " + hold.getReason() + ". " + hold.getAdvice())
                        .text())
                : Optional.empty();
    }
}
