package io.usher.node.agent.slice;

import com.google.common.base.Stopwatch;
import io.usher.node.agent.load.LoadSample;
import io.usher.proto.v1.HostUsage;
import io.usher.proto.v1.HostUsage.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures what each session, and each user's other logins and detached jobs use. For one thread. */
final class UsageMeter {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final int MAX_ENTRIES = 500;
    private static final int MAX_PROGRAMS = 3;

    private final ControlGroups groups;

    UsageMeter(ControlGroups groups) {
        this.groups = groups;
    }

    /**
     * Takes half a second.
     *
     * @param openIds the logind sessions that are open
     * @param sessions sessions/{session} by the id of its logind session
     */
    HostUsage measure(List<String> openIds, Map<String, String> sessions, LoadSample host)
            throws IOException, InterruptedException {
        Map<Entry, List<Unit>> rows = new LinkedHashMap<>();
        for (long uid : groups.users()) {
            UserSlice slice = UserSlice.of(uid, groups.units(uid), openIds);
            String user = groups.name(uid);
            for (Unit unit : slice.units()) {
                rows.computeIfAbsent(row(user, slice.owners(unit), sessions), first -> new ArrayList<>())
                        .add(unit);
            }
        }
        Stopwatch time = Stopwatch.createStarted();
        Map<Path, Long> before = cpuMicros(rows);
        Thread.sleep(INTERVAL);
        long available = time.elapsed().toNanos() / 1_000 * host.processors();
        Map<Path, Long> used = cpuMicros(rows);
        used.replaceAll((group, micros) -> Math.max(0, micros - before.getOrDefault(group, 0L)));
        Comparator<Entry> byShare = Comparator.comparingLong(
                entry -> Math.max(entry.getCpuPermille(), entry.getMemoryBytes() * 1_000 / host.memoryTotalBytes()));
        return HostUsage.newBuilder()
                .addAllEntries(rows.entrySet().stream()
                        .map(row -> filled(row.getKey(), row.getValue(), used, available))
                        .sorted(byShare.reversed())
                        .limit(MAX_ENTRIES)
                        .toList())
                .build();
    }

    /** What logins share counts for the session among them. */
    private static Entry row(String user, List<Login> owners, Map<String, String> sessions) {
        Entry.Builder row = Entry.newBuilder()
                .setUser(user)
                .setKind(owners.isEmpty() ? Entry.Kind.KIND_JOBS : Entry.Kind.KIND_LOGINS);
        owners.stream()
                .map(login -> sessions.getOrDefault(login.id(), ""))
                .filter(session -> !session.isEmpty())
                .findFirst()
                .ifPresent(session -> row.setKind(Entry.Kind.KIND_SESSION).setSession(session));
        return row.build();
    }

    private static Map<Path, Long> cpuMicros(Map<Entry, List<Unit>> rows) {
        Map<Path, Long> micros = new HashMap<>();
        rows.values().stream()
                .flatMap(List::stream)
                .forEach(unit -> micros.put(unit.directory(), Unit.cpuMicros(unit.directory())));
        return micros;
    }

    private static Entry filled(Entry row, List<Unit> units, Map<Path, Long> used, long availableMicros) {
        long micros = units.stream()
                .mapToLong(unit -> used.getOrDefault(unit.directory(), 0L))
                .sum();
        List<UserProcess> processes =
                units.stream().flatMap(unit -> unit.processes().stream()).toList();
        Map<String, Long> programs = new LinkedHashMap<>();
        processes.forEach(process -> programs.merge(process.name(), process.memoryBytes(), Long::sum));
        return row.toBuilder()
                .setCpuPermille(Math.clamp(micros * 1_000 / availableMicros, 0, 1_000))
                .setMemoryBytes(units.stream().mapToLong(Unit::memoryBytes).sum())
                .setProcessCount(processes.size())
                .addAllPrograms(programs.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .limit(MAX_PROGRAMS)
                        .map(Map.Entry::getKey)
                        .toList())
                .build();
    }
}
