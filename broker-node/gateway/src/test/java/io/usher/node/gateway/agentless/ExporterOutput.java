package io.usher.node.gateway.agentless;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Responses in the format that windows_exporter documents. */
final class ExporterOutput {
    private static final List<String> STATES = List.of(
            "active",
            "connect_query",
            "connected",
            "disconnected",
            "down",
            "idle",
            "init",
            "listen",
            "reset",
            "shadow");

    private ExporterOutput() {}

    /** A host with two processors that are busy a quarter of the time, and 12 of 16 GiB in use. Lists no session. */
    static String host(int uptime) {
        StringBuilder text = new StringBuilder("# TYPE windows_cpu_time_total counter\n");
        Map<String, Double> shares =
                new TreeMap<>(Map.of("dpc", 0.05, "idle", 0.75, "interrupt", 0.05, "privileged", 0.15, "user", 0.1));
        for (String core : List.of("0,0", "0,1")) {
            shares.forEach((mode, share) -> text.append(
                    "windows_cpu_time_total{core=\"%s\",mode=\"%s\"} %s\n".formatted(core, mode, share * uptime)));
        }
        return text + """
                windows_exporter_build_info{branch="HEAD",goversion="go1.25.1",version="0.31.8"} 1
                windows_exporter_collector_success{collector="cpu"} 1
                windows_exporter_collector_success{collector="memory"} 1
                windows_exporter_collector_success{collector="terminal_services"} 1
                windows_memory_physical_free_bytes 4.294967296e+09
                windows_memory_physical_total_bytes 1.7179869184e+10
                """;
    }

    static String session(int id, String name, String user, String current) {
        return STATES.stream()
                .map(state -> "windows_terminal_services_session_info"
                        + "{host=\"\",session_id=\"%d\",session_name=\"%s\",state=\"%s\",user=\"%s\"} %d\n"
                                .formatted(id, name, state, user.replace("\\", "\\\\"), state.equals(current) ? 1 : 0))
                .collect(Collectors.joining());
    }

    static String withoutUsers(int uptime) {
        return host(uptime) + session(1, "Console", "", "connected");
    }

    static String withVera(int uptime) {
        return withoutUsers(uptime) + session(2, "RDP-Tcp 0", "CORP\\Vera", "active");
    }
}
