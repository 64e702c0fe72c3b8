package io.usher.node.http;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.usher.node.backup.BackupState;
import io.usher.node.web.Gauges;
import java.util.function.Supplier;

/** Metrics of this broker's scheduled backups, read at each scrape. Thread-safe. */
public record BackupMetrics(Supplier<BackupState> backups) implements MultiCollector {

    @Override
    public MetricSnapshots collect() {
        BackupState state = backups.get();
        return new Gauges()
                .add("usher_backup_scheduled", "1 if the site has a backup schedule.", state.isScheduled())
                .add(
                        "usher_backup_failed",
                        "1 if this broker's latest attempt at a backup failed.",
                        state.error().isPresent())
                .add(
                        "usher_backup_last_success_timestamp_seconds",
                        "Unix time of the latest backup on this machine; 0 if there is none.",
                        state.latest()
                                .map(backup -> backup.time().getEpochSecond())
                                .orElse(0L))
                .snapshot();
    }
}
