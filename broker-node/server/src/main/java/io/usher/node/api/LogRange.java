package io.usher.node.api;

import io.usher.core.PolicyReplay;
import io.usher.core.command.CommandContext;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.ReplayMapping;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.RecordedLog;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.replication.codec.LogEntryCodec;
import io.usher.node.replication.codec.Proposal;
import io.usher.proto.v1.ReplayResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Replays a range of the log and counts the differences. For one thread. */
final class LogRange {

    /** Differences that are reported one by one. */
    private static final int MAX_REPORTED = 100;

    private final RecordedLog.Recording recording;
    private final PolicyReplay rerun;
    private final Set<PoolId> missing;
    private final Deadline deadline;
    private final ReplayResponse.Builder report = ReplayResponse.newBuilder();
    private final SortedMap<HostId, int[]> hosts = new TreeMap<>();

    /** @param missing pools of the policy that do not exist at present */
    LogRange(
            RecordedLog.Recording recording, Map<PoolId, PoolSettings> policy, Set<PoolId> missing, Deadline deadline) {
        this.recording = recording;
        this.rerun = PolicyReplay.from(recording.start(), policy);
        this.missing = new TreeSet<>(missing);
        this.deadline = deadline;
    }

    /**
     * Replays the range.
     *
     * @param present digest of the broker's own state at the last revision, where it is known
     * @param checkpoint runs before each entry, and may throw to end the replay
     */
    ReplayResponse.Builder replay(long from, long to, Optional<String> present, Runnable checkpoint)
            throws IOException, RecordedLog.PurgedException {
        for (long index = recording.startIndex() + 1; index <= to; index++) {
            if (index == from) {
                requireKnownPools(from);
                rerun.suppose();
            }
            checkpoint.run();
            requireTime(index);
            Optional<LogEntryCodec.Entry> entry = recording.entry(index);
            if (entry.isPresent()) {
                carryOut(index, entry.get(), index >= from);
            }
        }
        String digest = rerun.digest();
        present.ifPresent(own -> report.setStateAgrees(own.equals(digest)));
        hosts.forEach((host, counts) -> report.addHosts(ReplayMapping.toProto(host, counts[0], counts[1])));
        return report.setFromRevision(from)
                .setToRevision(to)
                .setSnapshotRevision(Math.max(0, recording.startIndex()))
                .setDigest(digest)
                .setSame(rerun.isSameState() && report.getDifferent() == 0);
    }

    private void carryOut(long index, LogEntryCodec.Entry entry, boolean isCompared) {
        int ordinal = 0;
        for (Proposal proposal : entry.proposals()) {
            LogTime time = ordinal == 0 ? entry.time() : rerun.now();
            CommandContext context =
                    new CommandContext(new LogPosition(index, ordinal++), time, proposal.request(), proposal.origin());
            if (isCompared) {
                report.setCommands(report.getCommands() + 1);
                rerun.next(context, proposal.command()).ifPresent(this::count);
            } else {
                rerun.skip(context, proposal.command());
            }
        }
    }

    private void count(PolicyReplay.Comparison comparison) {
        report.setAssignments(report.getAssignments() + 1);
        comparison.recorded().host().ifPresent(host -> hosts.computeIfAbsent(host, id -> new int[2])[0]++);
        comparison.supposed().host().ifPresent(host -> hosts.computeIfAbsent(host, id -> new int[2])[1]++);
        if (comparison.isSame()) {
            return;
        }
        report.setDifferent(report.getDifferent() + 1);
        boolean hadHost = comparison.recorded().host().isPresent();
        boolean hasHost = comparison.supposed().host().isPresent();
        if (hasHost && !hadHost) {
            report.setGrantedInstead(report.getGrantedInstead() + 1);
        } else if (hadHost && !hasHost) {
            report.setRefusedInstead(report.getRefusedInstead() + 1);
        }
        if (report.getDifferencesCount() < MAX_REPORTED) {
            report.addDifferences(ReplayMapping.toProto(comparison));
        }
    }

    /** A policy for a pool that never existed would change nothing, and seem to have been tested. */
    private void requireKnownPools(long from) {
        missing.removeIf(rerun::has);
        if (!missing.isEmpty()) {
            throw InvalidFieldsException.of(
                    "pools.name",
                    "must be a pool that exists now or existed before revision " + from + ", found "
                            + missing.stream().map(Names::of).collect(Collectors.joining(", ")));
        }
    }

    private void requireTime(long index) {
        if (deadline.remaining().isNegative() || deadline.remaining().isZero()) {
            throw new ReplicationException(
                    Meaning.EXPIRED, "the log was replayed up to revision " + (index - 1) + " before the deadline");
        }
    }
}
