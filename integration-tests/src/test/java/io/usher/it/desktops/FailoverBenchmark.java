package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.SHARED_PORTAL;
import static io.usher.it.desktops.InstalledSite.VIRTUAL_IP;

import com.google.common.math.Quantiles;
import com.google.common.primitives.Doubles;
import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * For {@code scripts/faults --desktop}: how long a tab has no picture when the primary that holds the address fails.
 */
@Stories
@Tag("desktops")
@Timeout(value = 3, unit = TimeUnit.HOURS)
@Tag("benchmark")
class FailoverBenchmark {
    private static final int TRIALS = Integer.getInteger("usher.trials", 10);
    private static final String SERVICES = " usher-broker usher-gateway";

    private final InstalledSite site;
    private final FailoverMachines machines;

    private record Fault(String name, Consumer<LabServer> cause, Consumer<LabServer> repair) {}

    FailoverBenchmark(InstalledSite site) {
        this.site = site;
        this.machines = new FailoverMachines(site);
    }

    private List<Fault> faults() {
        Consumer<LabServer> start = machine -> machine.type("systemctl start" + SERVICES);
        Consumer<LabServer> kill = machine -> machine.type("systemctl kill --signal KILL" + SERVICES);
        Consumer<LabServer> boot = machine -> {
            machines.plugIn(machine);
            start.accept(machine);
        };
        // A lab machine cannot boot twice. This is what the others see of a reboot.
        Consumer<LabServer> shutDown = machine -> machine.type("systemctl stop" + SERVICES);
        return List.of(
                new Fault("processes killed", kill, start),
                new Fault("machine unplugged", machines::unplug, machines::plugIn),
                new Fault("machine frozen", machines::freeze, machines::thaw),
                new Fault("reboot", shutDown.andThen(machines::unplug), boot),
                // Each trial restarts the holder's services, so no successor has served a desktop before.
                new Fault("unplugged, cold", machines::unplug, kill.andThen(boot)),
                new Fault("upgrade", machine -> machine.type(FailoverMachines.UPGRADE), start));
    }

    @Test
    void timeWithoutAPicture() throws IOException {
        TrustingBrowser browser = new TrustingBrowser(site, VIRTUAL_IP);
        LabUser user = site.newUser();
        Files.writeString(
                site.host().file("/home/" + user.name() + "/clock"),
                "clear; while :; do printf '\\r%s' $EPOCHREALTIME; read -t 0.1; done\n");
        browser.open(SHARED_PORTAL, user, "terminal");
        browser.run("startClock");
        Path report = Path.of("target", "desktop-faults.txt");
        Files.writeString(
                report,
                "Seconds without a picture, " + TRIALS + " trials each\n"
                        + "fault               median  shortest  longest  longest at its return\n");
        for (Fault fault : faults()) {
            Files.writeString(report, measure(fault, browser), StandardOpenOption.APPEND);
        }
    }

    private String measure(Fault fault, TrustingBrowser browser) throws IOException {
        double[] pauses = new double[TRIALS];
        double atReturn = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            LabServer machine = machines.promoteHolder();
            browser.run("longestPause");
            fault.cause().accept(machine);
            browser.run("awaitReconnect");
            pauses[trial] = Double.parseDouble(browser.run("longestPause"));
            fault.repair().accept(machine);
            machines.awaitHealthy();
            atReturn = Math.max(atReturn, Double.parseDouble(browser.run("longestPause")));
        }
        return String.format(
                Locale.ROOT,
                "%-18s %7.1f %9.1f %8.1f %22.1f%n",
                fault.name(),
                Quantiles.median().compute(pauses),
                Doubles.min(pauses),
                Doubles.max(pauses),
                atReturn);
    }
}
