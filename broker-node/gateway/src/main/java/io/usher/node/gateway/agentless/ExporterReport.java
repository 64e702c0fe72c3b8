package io.usher.node.gateway.agentless;

import io.usher.core.model.host.Load;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One complete answer of windows_exporter.
 *
 * @param users for each user with a session, whether a client is connected
 */
record ExporterReport(Map<UserName, Boolean> users, CpuTimes cpu, long memoryUsedBytes, long memoryTotalBytes) {

    private static final String SESSIONS = "terminal_services";
    static final List<String> COLLECTORS = List.of("cpu", "memory", SESSIONS);

    /** Leaves room in an inventory for the sessions that the exporter does not list. */
    private static final int MAX_USERS = 2_000;

    /** Before 0.29 these collectors lack sessions or the total memory. 0.30.0 to 0.30.6 omit disconnected sessions. */
    private static final Pattern UNSUPPORTED = Pattern.compile("v?(0\\.(?:(?:1?\\d|2[0-8])\\.\\d|30\\.[0-6]))(?!\\d)");

    private static final Set<String> CONNECTED_STATES = Set.of("active", "connected", "connect_query", "shadow");

    /** Seconds since the host started, summed over its processors. */
    record CpuTimes(double busy, double idle, int processors) {

        /** Empty if no time has passed, or the counters were reset. */
        OptionalInt permilleSince(CpuTimes earlier) {
            double used = busy - earlier.busy;
            double unused = idle - earlier.idle;
            return used < 0 || unused < 0 || used + unused == 0
                    ? OptionalInt.empty()
                    : OptionalInt.of((int) Math.round(1000 * used / (used + unused)));
        }
    }

    /** @throws IOException if anything is missing, since a session that is not listed counts as logged off */
    static ExporterReport parse(String text) throws IOException {
        if (!text.endsWith("\n")) {
            throw new IOException("the response is incomplete, or not in the Prometheus text format");
        }
        Matcher version = UNSUPPORTED.matcher(
                require(text, "windows_exporter_build_info").get(0).label("version"));
        if (version.lookingAt()) {
            throw new IOException(
                    "version " + version.group(1) + " omits sessions or memory; upgrade to 0.30.7 or later");
        }
        for (String collector : COLLECTORS) {
            // The list of sessions is sent first, and whole or not at all. Counters that follow it may be missing.
            boolean isComplete = reports(text, "success", collector, 1)
                    || (collector.equals(SESSIONS) && reports(text, "timeout", collector, 0));
            if (!isComplete) {
                throw new IOException("the collector " + collector + " failed or is not enabled");
            }
        }
        long total = (long)
                require(text, "windows_memory_physical_total_bytes").get(0).value();
        long free = (long)
                require(text, "windows_memory_physical_free_bytes").get(0).value();
        if (total == 0 || total > Load.MAX_MEMORY_BYTES) {
            throw new IOException("the total memory of " + total + " bytes is out of range");
        }
        return new ExporterReport(parseUsers(text), parseCpu(text), Math.max(0, total - free), total);
    }

    private static boolean reports(String text, String status, String collector, int value) throws IOException {
        return MetricSample.find(text, "windows_exporter_collector_" + status).stream()
                .anyMatch(sample -> sample.label("collector").equals(collector) && sample.value() == value);
    }

    /**
     * Each session has a sample for every state, which is 1 for the current one. A host without users still lists its
     * console. That tells it from a collector that has no data, which can report success too.
     */
    private static Map<UserName, Boolean> parseUsers(String text) throws IOException {
        Map<UserName, Boolean> users = new HashMap<>();
        for (MetricSample sample : require(text, "windows_terminal_services_session_info")) {
            if (!sample.labels().containsKey("user")) {
                throw new IOException("a session lacks the label 'user'");
            }
            String user = sample.label("user");
            if (NameForm.isVisible(user) && !user.endsWith("\\")) {
                boolean isConnected = sample.value() == 1 && CONNECTED_STATES.contains(sample.label("state"));
                users.merge(userName(user), isConnected, Boolean::logicalOr);
            }
        }
        if (users.size() > MAX_USERS) {
            throw new IOException("more than " + MAX_USERS + " users are listed");
        }
        return users;
    }

    private static UserName userName(String name) throws IOException {
        try {
            return new UserName(NameForm.lowerCase(name));
        } catch (IllegalArgumentException e) {
            throw new IOException("a user name is too long or has control characters", e);
        }
    }

    /** The modes dpc and interrupt are part of privileged. */
    private static CpuTimes parseCpu(String text) throws IOException {
        List<MetricSample> times = require(text, "windows_cpu_time_total");
        long cores = times.stream().map(time -> time.label("core")).distinct().count();
        return new CpuTimes(sum(times, "user") + sum(times, "privileged"), sum(times, "idle"), (int) cores);
    }

    private static double sum(List<MetricSample> times, String mode) {
        return times.stream()
                .filter(time -> time.label("mode").equals(mode))
                .mapToDouble(MetricSample::value)
                .sum();
    }

    private static List<MetricSample> require(String text, String metric) throws IOException {
        List<MetricSample> samples = MetricSample.find(text, metric);
        if (samples.isEmpty()) {
            throw new IOException("the metric " + metric + " is missing");
        }
        return samples;
    }
}
