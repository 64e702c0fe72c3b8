package io.usher.it.desktops;

import io.usher.node.pki.Credentials;
import io.usher.node.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Answers like windows_exporter on a host of the lab. */
record MockExporter(DesktopHost host) {

    void start(Credentials certificate) throws IOException {
        Path folder = Objects.requireNonNull(host.log("metrics").getParent());
        PemFiles.write(folder, "exporter", certificate);
        String listen = "OPENSSL-LISTEN:9182,fork,reuseaddr,verify=0,cert=%s/exporter.crt,key=%s/exporter.key"
                .formatted(folder, folder);
        host.start("exporter", List.of("socat", listen, "SYSTEM:sed -n /^.$/q; cat " + host.log("metrics")));
    }

    void fallSilent() throws IOException {
        PemFiles.replace(host.log("metrics"), "");
    }

    /** Lists one disconnected session. With an empty user, it is the one of Windows's services. */
    void list(String user) throws IOException {
        PemFiles.replace(host.log("metrics"), """
                HTTP/1.0 200 OK\r
                \r
                windows_cpu_time_total{core="0,0",mode="idle"} 100
                windows_exporter_build_info{version="0.29.2"} 1
                windows_exporter_collector_success{collector="cpu"} 1
                windows_exporter_collector_success{collector="memory"} 1
                windows_exporter_collector_success{collector="terminal_services"} 1
                windows_memory_physical_free_bytes 6e+09
                windows_memory_physical_total_bytes 8e+09
                windows_terminal_services_session_info{state="disconnected",user="%s"} 1
                """.formatted(user.replace("\\", "\\\\")));
    }
}
