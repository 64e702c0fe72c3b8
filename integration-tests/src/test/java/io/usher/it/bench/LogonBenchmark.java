package io.usher.it.bench;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.usher.it.cluster.Installation;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** For {@code scripts/bench --logons}. It runs only on request, and fails if a user is refused. */
@Stories
@Timeout(value = 45, unit = TimeUnit.MINUTES)
@Tag("benchmark")
class LogonBenchmark {

    private static final int HOSTS = 200;
    private static final Duration IDLE = Duration.ofMinutes(5);

    private final List<String> logons = Lists.newArrayList(row("moment", "system", "each user") + LogonStorms.HEAD);
    private final List<String> pages = Lists.newArrayList(row("open pages", "system", "a refresh") + OpenPages.HEAD);

    @Test
    void wholeLogons(Workspace test) throws Exception {
        Map<String, Installation> systems = new LinkedHashMap<>(Map.of("Usher", Installation.ofThisBuild()));
        String beside = System.getProperty("usher.beside", "");
        if (!beside.isEmpty()) {
            systems.put(
                    "beside",
                    new Installation(Path.of(beside), Installation.ofThisBuild().java()));
        }
        for (Map.Entry<String, Installation> system : systems.entrySet()) {
            try (LogonSite site = start(test, "start", system, HOSTS)) {
                measureStorms("after the start", system.getKey(), site, storms -> {});
            }
            try (LogonSite site = start(test, "full", system, HOSTS / 10)) {
                LogonStorms storms = new LogonStorms(site);
                add(logons, row("20 empty hosts", system.getKey(), "one by one") + storms.oneByOne());
                storms.byGrpc();
                add(logons, row("20 full hosts", system.getKey(), "one by one") + storms.oneByOne());
            }
        }
        // The sites are idle at the same time, which shortens the run by minutes.
        Map<String, LogonSite> idle = new LinkedHashMap<>();
        for (Map.Entry<String, Installation> system : systems.entrySet()) {
            idle.put(system.getKey(), start(test, "idle", system, HOSTS));
        }
        Thread.sleep(IDLE);
        for (Map.Entry<String, LogonSite> site : idle.entrySet()) {
            try (LogonSite own = site.getValue()) {
                measureStorms(
                        "after idle time",
                        site.getKey(),
                        own,
                        storms -> measurePages(site.getKey(), new OpenPages(own, storms.browsers())));
            }
        }
    }

    private static LogonSite start(Workspace test, String name, Map.Entry<String, Installation> system, int hosts)
            throws Exception {
        return test.keep(new LogonSite(system.getValue(), test.folder().resolve(name + "-" + system.getKey()), hosts));
    }

    private void measureStorms(String moment, String system, LogonSite site, ThrowingConsumer<LogonStorms> afterLogons)
            throws Exception {
        LogonStorms storms = new LogonStorms(site);
        add(logons, row(moment, system, "logon by gRPC") + storms.byGrpc());
        add(logons, row(moment, system, "logon at a portal") + storms.throughPortal());
        afterLogons.accept(storms);
        add(logons, row(moment, system, "assignment alone") + storms.assignmentsAlone());
    }

    private void measurePages(String system, OpenPages open) throws Exception {
        add(pages, row("none", system, "") + open.none());
        add(pages, row("1,000 home pages", system, open.bytesOfARefresh() + " bytes") + open.homePages());
        add(pages, row("1,000 tabs", system, "") + open.tabs());
    }

    private void add(List<String> table, String row) throws IOException {
        table.add(row);
        Files.write(Path.of("target", "logon-speed.txt"), Iterables.concat(logons, List.of(""), pages));
    }

    private static String row(String moment, String system, String kind) {
        return String.format("%-17s%-8s%-19s", moment, system, kind);
    }
}
