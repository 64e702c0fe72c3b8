package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Backup;
import io.usher.proto.v1.BackupStatus;
import io.usher.proto.v1.BrokerStatus;
import java.util.List;
import java.util.function.Function;

/** Backups in a table. */
public final class BackupTable {
    private static final TableLayout<Backup> VIEW = new TableLayout<>(
            Backup::getDigest,
            List.of(
                    Column.of("SITE", Backup::getSiteId),
                    Column.of("REVISION", backup -> Long.toString(backup.getRevision())),
                    Column.of("TIME", backup -> Wording.time(backup.getTime())),
                    Column.of("POOLS", backup -> Integer.toString(backup.getPools())),
                    Column.of("HOSTS", backup -> Integer.toString(backup.getHosts())),
                    Column.of("RESOURCES", backup -> Integer.toString(backup.getResources())),
                    Column.of("SESSIONS", backup -> Integer.toString(backup.getSessions())),
                    Column.of("SIZE", backup -> Wording.bytes(backup.getBytes())),
                    Column.of("DIGEST", Backup::getDigest)));

    private static final TableLayout<BrokerStatus> BY_BROKER = new TableLayout<>(
            broker -> "brokers/" + broker.getBroker(),
            List.of(
                    Column.of("BROKER", BrokerStatus::getBroker),
                    Column.toned("STATE", BackupTable::state),
                    stored("LATEST", false, backups -> Wording.time(backups.getLatestTime())),
                    stored("SIZE", false, backups -> Wording.bytes(backups.getLatestBytes())),
                    stored("COUNT", false, backups -> Integer.toString(backups.getCount())),
                    stored("FILE", true, BackupStatus::getLatestFile),
                    Column.of(
                            "ERROR",
                            broker -> broker.getError() + broker.getBackups().getError())));

    private BackupTable() {}

    /** The scheduled backups of each broker. */
    public static TableLayout<BrokerStatus> byBroker() {
        return BY_BROKER;
    }

    private static Column<BrokerStatus> stored(String head, boolean wide, Function<BackupStatus, String> text) {
        return new Column<>(
                head,
                wide,
                broker -> Cell.of(broker.getBackups().getCount() == 0 ? "" : text.apply(broker.getBackups())));
    }

    private static Cell state(BrokerStatus broker) {
        BackupStatus backups = broker.getBackups();
        if (!broker.getError().isEmpty()) {
            return new Cell("NO-ANSWER", Cell.Tone.BAD);
        }
        if (backups.getRunning()) {
            return new Cell("RUNNING", Cell.Tone.NORMAL);
        }
        if (!backups.getError().isEmpty()) {
            return new Cell("FAILED", Cell.Tone.BAD);
        }
        if (!backups.getScheduled()) {
            return new Cell("OFF", Cell.Tone.ATTENTION);
        }
        return backups.getOverdue() || backups.getCount() == 0
                ? new Cell("OVERDUE", Cell.Tone.BAD)
                : new Cell("VERIFIED", Cell.Tone.GOOD);
    }

    public static TableLayout<Backup> view() {
        return VIEW;
    }
}
