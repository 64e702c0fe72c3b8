package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Backup;
import java.util.List;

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

    private BackupTable() {}

    public static TableLayout<Backup> view() {
        return VIEW;
    }
}
