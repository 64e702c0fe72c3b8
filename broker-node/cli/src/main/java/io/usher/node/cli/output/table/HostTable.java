package io.usher.node.cli.output.table;

import com.google.protobuf.Timestamp;
import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.HealthText;
import io.usher.node.cli.output.LabelText;
import io.usher.node.cli.output.PowerText;
import io.usher.node.cli.output.RouteText;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.TemplateText;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.Load;
import io.usher.proto.v1.LogonControl;
import io.usher.proto.v1.Power;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hosts in tables. */
public final class HostTable {

    private static final SettingColumns<Host> SETTINGS = new SettingColumns<>(Host.getDescriptor());

    private HostTable() {}

    /** Returns the layout, with ages relative to {@code now}. */
    public static TableLayout<Host> at(Instant now) {
        Stream<Column<Host>> narrow = Stream.of(
                Column.of("NAME", host -> Wording.id(host.getName())),
                Column.of("POOL", host -> Wording.id(host.getPool())),
                Column.toned("STATE", HostTable::state),
                Column.of("SINCE", host -> Wording.age(since(host), now)),
                Column.toned("LOGON", HostTable::logon),
                Column.of("SESSIONS", HostTable::sessions),
                Column.of("CPU", host -> cpu(load(host))),
                Column.of("MEMORY", host -> memory(load(host))));
        return SETTINGS.layout(Host::getName, Stream.concat(narrow, wide()).toList());
    }

    private static Stream<Column<Host>> wide() {
        return Stream.of(
                Column.wide("PROCESSORS", host -> processors(host.getLoad())),
                Column.wide("MEMORY-TOTAL", HostTable::memoryTotal),
                Column.wide("CUSTOM", host -> custom(host.getLoad())),
                Column.wide("ENDPOINT", Host::getEndpoint),
                Column.wide("PENDING", host -> counted(host, host.getPendingCount())),
                Column.wide("IN-FLIGHT", host -> counted(host, host.getInFlightCount())),
                Column.wide("FAILED-LOGONS", host -> Integer.toString(host.getFailedLogons())),
                Column.wide("LOGON-TIME", HealthText::logonTime),
                SETTINGS.wide("OWN-WEIGHT"),
                SETTINGS.wide("OWN-MAX"),
                SETTINGS.wide("OWN-PENDING-LIMIT"),
                Column.wide("INCARNATION", Host::getIncarnation),
                Column.wide("LABELS", host -> LabelText.of(host.getLabelsList())),
                Column.wide("ROUTES", host -> RouteText.of(host.getRoutesList())),
                SETTINGS.wide("LINGER"),
                SETTINGS.wide("DISCONNECTED"),
                Column.wide("SESSION-HELPER", host -> host.getSessionHelper() ? "yes" : "no"),
                Column.wide("HOMES", host -> Wording.word(host.getHealth().getHomes())),
                Column.wide("MACHINE", TemplateText::machine),
                Column.wide("POWER-CAUSE", host -> Wording.word(host.getPower().getCause())),
                Column.wide("POWER-FAILURE", host -> PowerText.failure(host).orElse("")),
                Column.wide("ETAG", Host::getEtag),
                SETTINGS.wide("DESCRIPTION"));
    }

    private static Timestamp since(Host host) {
        if (HealthText.isImpaired(host)) {
            return host.getHealth().getStateTime();
        }
        return PowerText.isNotOn(host) ? host.getPower().getStateTime() : host.getStateTime();
    }

    /** The last report of a machine that is off says nothing about it. */
    private static Load load(Host host) {
        return host.getState() == Host.State.STATE_OFF ? Load.getDefaultInstance() : host.getLoad();
    }

    /** The state of its machine, or if that is on, its health or the state of its agent. */
    public static Cell state(Host host) {
        if (PowerText.isNotOn(host)) {
            Power.State power = host.getPower().getState();
            return new Cell(Wording.state(power), power == Power.State.STATE_FAILED ? Cell.Tone.BAD : Cell.Tone.NORMAL);
        }
        if (HealthText.isImpaired(host)) {
            return HealthText.state(host.getHealth());
        }
        Cell.Tone tone = switch (host.getState()) {
            case STATE_UP -> Cell.Tone.GOOD;
            case STATE_LOST -> Cell.Tone.BAD;
            default -> Cell.Tone.NORMAL;
        };
        return new Cell(Wording.state(host.getState()), tone);
    }

    /** Why a host with an agent has no session helper, and how it gets one. */
    public static Optional<String> helperHint(Host host) {
        if (host.getDesktopsOnly()) {
            return Optional.of("It runs GNOME: desktops, but no published applications and no screen sharing.");
        }
        boolean isNew = host.getPower().hasClonedMachine() || host.getPower().getState() == Power.State.STATE_ABSENT;
        if (host.getSessionHelper() || !host.getAgentlessAddress().isEmpty() || (isNew && PowerText.isNotOn(host))) {
            return Optional.empty();
        }
        String problem = host.getSessionHelperProblem();
        return Optional.of(
                problem.isEmpty()
                        ? "No session helper. Published applications on an xrdp host need it: run"
                                + " 'usher host setup' there."
                        : "No session helper: " + Cell.of(problem).text());
    }

    private static Cell logon(Host host) {
        if (host.getLogonControl() == LogonControl.LOGON_CONTROL_ENABLED
                && host.getLoad().getDraining()) {
            return new Cell("drain (agent check)", Cell.Tone.ATTENTION);
        }
        Cell.Tone tone =
                host.getLogonControl() == LogonControl.LOGON_CONTROL_ENABLED ? Cell.Tone.NORMAL : Cell.Tone.ATTENTION;
        return HoldText.cell(host).orElseGet(() -> new Cell(Wording.word(host.getLogonControl()), tone));
    }

    private static String sessions(Host host) {
        return counted(host, host.getSessionCount(), "/" + host.getSeatCount(), PowerText.logins(host));
    }

    /** Responses to changes carry no counts. They are recognized by zero seats, which no real host has. */
    private static String counted(Host host, int count, String... unit) {
        return host.getEffectiveMaxSessions() == 0 ? "" : count + String.join("", unit);
    }

    public static String cpu(Load load) {
        return isUnknown(load) ? "" : Math.round(load.getCpuPermille() / 10.0) + "%";
    }

    public static String memory(Load load) {
        return load.getMemoryTotalBytes() == 0
                ? ""
                : Math.round(100.0 * load.getMemoryUsedBytes() / load.getMemoryTotalBytes()) + "%";
    }

    private static String processors(Load load) {
        return load.getProcessors() == 0 ? "" : Integer.toString(load.getProcessors());
    }

    private static String memoryTotal(Host host) {
        long total = host.getLoad().getMemoryTotalBytes();
        return total == 0 ? "" : Wording.bytes(total);
    }

    private static String custom(Load load) {
        return load.getCustomCountersList().stream()
                .map(reading -> reading.getCounter() + "=" + Math.round(reading.getPermille() / 10.0) + "%")
                .collect(Collectors.joining(","));
    }

    private static boolean isUnknown(Load load) {
        return load.equals(Load.getDefaultInstance());
    }
}
