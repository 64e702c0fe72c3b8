package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.node.telemetry.BuildVersion;
import io.usher.proto.v1.BrokerStatus;
import java.util.List;
import java.util.function.Function;

/** The brokers of a site and how they stand, in a table. */
public final class ClusterTable {
    private static final TableLayout<BrokerStatus> VIEW = new TableLayout<>(
            status -> "brokers/" + status.getBroker(),
            List.of(
                    Column.of("BROKER", BrokerStatus::getBroker),
                    Column.of("ADDRESS", BrokerStatus::getApiAddress),
                    Column.wide("PEER-ADDRESS", BrokerStatus::getPeerAddress),
                    Column.toned("ROLE", ClusterTable::role),
                    answered("TERM", false, status -> Long.toString(status.getTerm())),
                    answered("COMMIT", false, status -> Long.toString(status.getCommitIndex())),
                    answered("APPLIED", false, status -> Long.toString(status.getAppliedIndex())),
                    answered("LAG", false, status -> Long.toString(status.getLag())),
                    // Also for a broker that did not answer: how long the primary has missed it.
                    Column.of(
                            "CONTACT", status -> status.hasLastContact() ? Wording.span(status.getLastContact()) : ""),
                    answered("PRIMARY", true, BrokerStatus::getPrimary),
                    answered("SNAPSHOT", true, status -> Long.toString(status.getSnapshotIndex())),
                    answered("DISK-USED", true, status -> Wording.bytes(status.getDiskUsedBytes())),
                    answered("DISK-FREE", true, status -> Wording.bytes(status.getDiskFreeBytes())),
                    answered("UPTIME", true, status -> Wording.span(status.getUptime())),
                    answered("VERSION", false, ClusterTable::version),
                    answered("SUPPORTS", true, status -> "level " + status.getHighestFeatureLevel())));

    private ClusterTable() {}

    public static TableLayout<BrokerStatus> view() {
        return VIEW;
    }

    /** A broker that did not answer has no figures; zeroes would be wrong. */
    private static Column<BrokerStatus> answered(String head, boolean wide, Function<BrokerStatus, String> text) {
        return new Column<>(head, wide, status -> Cell.of(isSilent(status) ? "" : text.apply(status)));
    }

    private static String version(BrokerStatus status) {
        return BuildVersion.withCommit(status.getVersion(), status.getBuildCommit());
    }

    private static boolean isSilent(BrokerStatus status) {
        return status.getRole() == BrokerStatus.Role.ROLE_UNSPECIFIED
                || status.getRole() == BrokerStatus.Role.ROLE_OTHER_LOG;
    }

    private static Cell role(BrokerStatus status) {
        return switch (status.getRole()) {
            case ROLE_UNSPECIFIED, UNRECOGNIZED -> new Cell("NO-ANSWER", Cell.Tone.BAD);
            case ROLE_OTHER_LOG -> new Cell(Wording.state(status.getRole()), Cell.Tone.BAD);
            case ROLE_PRIMARY -> new Cell(Wording.state(status.getRole()), Cell.Tone.GOOD);
            case ROLE_CANDIDATE, ROLE_STARTING -> new Cell(Wording.state(status.getRole()), Cell.Tone.ATTENTION);
            case ROLE_SECONDARY, ROLE_STANDBY -> new Cell(Wording.state(status.getRole()), Cell.Tone.NORMAL);
        };
    }
}
