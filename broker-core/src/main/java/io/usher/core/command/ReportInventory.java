package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.Range;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.health.HealthReport;
import io.usher.core.model.host.ActionReport;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.PartialInventory;
import io.usher.core.model.session.FailedLaunch;
import java.util.List;
import java.util.Optional;

/**
 * The full list of a host's sessions: missing sessions end, unknown ones are adopted. A partial one only updates the
 * live sessions that it names.
 *
 * @param epoch the agent's count of its messages; an older one is refused
 * @param ordersDone position up to which the agent has executed its orders
 * @param entries every session on the host, at most {@value #MAX_ENTRIES}, each key once
 * @param reports results of actions that the agent tried, at most {@value #MAX_ENTRIES}, each action once
 * @param health empty if the agent checks nothing
 * @param partial present if the entries are only those that are new or have changed
 */
public record ReportInventory(
        HostId host,
        HostIncarnation incarnation,
        long epoch,
        LogPosition ordersDone,
        List<InventoryEntry> entries,
        List<ActionReport> reports,
        @AddedLater(level = 5) Optional<HealthReport> health,
        @AddedLater(level = 7) Optional<PartialInventory> partial)
        implements Command {

    /** Maximum sessions that one host may report. */
    public static final int MAX_ENTRIES = 4096;

    public ReportInventory {
        entries = List.copyOf(entries);
        if (entries.size() > MAX_ENTRIES) {
            throw new IllegalArgumentException(
                    "an inventory must have at most " + MAX_ENTRIES + " entries, found " + entries.size());
        }
        if (entries.stream().map(InventoryEntry::key).distinct().count() != entries.size()) {
            throw new IllegalArgumentException("an inventory must not contain duplicate keys");
        }
        reports = List.copyOf(reports);
        if (reports.size() > MAX_ENTRIES) {
            throw new IllegalArgumentException(
                    "an inventory must report at most " + MAX_ENTRIES + " actions, found " + reports.size());
        }
        if (reports.stream().map(ActionReport::action).distinct().count() != reports.size()) {
            throw new IllegalArgumentException("an inventory must not contain duplicate actions");
        }
        partial.ifPresent(changes ->
                Range.require("number of sessions that are gone", changes.gone().size(), 0, MAX_ENTRIES));
        if (epoch < 1) {
            throw new IllegalArgumentException("epoch must be at least 1, found " + epoch);
        }
    }

    /** An inventory without health. */
    public ReportInventory(
            HostId host,
            HostIncarnation incarnation,
            long epoch,
            LogPosition ordersDone,
            List<InventoryEntry> entries,
            List<ActionReport> reports) {
        this(host, incarnation, epoch, ordersDone, entries, reports, Optional.empty(), Optional.empty());
    }

    /** An inventory without results of actions. */
    public ReportInventory(
            HostId host,
            HostIncarnation incarnation,
            long epoch,
            LogPosition ordersDone,
            List<InventoryEntry> entries) {
        this(host, incarnation, epoch, ordersDone, entries, List.of());
    }

    /** The same inventory with other entries. */
    public ReportInventory with(List<InventoryEntry> newEntries) {
        return new ReportInventory(host, incarnation, epoch, ordersDone, newEntries, reports, health, partial);
    }

    /** The same inventory with the health of its host. */
    public ReportInventory with(HealthReport report) {
        return new ReportInventory(
                host, incarnation, epoch, ordersDone, entries, reports, Optional.of(report), partial);
    }

    /** The same inventory as one of changes. */
    public ReportInventory with(PartialInventory changes) {
        return new ReportInventory(
                host, incarnation, epoch, ordersDone, entries, reports, health, Optional.of(changes));
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** Replaces the former inventory; an agent whose report was overtaken sends the next one. */
    @Override
    public boolean isIdempotent() {
        return true;
    }

    @Override
    public FeatureLevel needs() {
        if (partial.isPresent()) {
            return FeatureLevel.PARTIAL_INVENTORIES;
        }
        boolean hasCause = entries.stream()
                .anyMatch(entry ->
                        entry.failedLaunch().flatMap(FailedLaunch::cause).isPresent());
        FeatureLevel ofHealth = health.map(HealthReport::needs).orElse(FeatureLevel.FIRST);
        return hasCause && !ofHealth.covers(FeatureLevel.OUTDATED_CLONES) ? FeatureLevel.OUTDATED_CLONES : ofHealth;
    }
}
