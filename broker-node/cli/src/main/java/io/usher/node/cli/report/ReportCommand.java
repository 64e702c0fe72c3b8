package io.usher.node.cli.report;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.Subcommands;
import io.usher.node.wire.Reports;
import io.usher.proto.v1.AccessEvent.Kind;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verbs for the access record. */
@Command(
        name = "report",
        mixinStandardHelpOptions = true,
        description = "Read the access record: who signed in, who failed and why, and who used which resource, when and"
                + " from where. Names need the role admin or reporter.")
@Subcommands({
    ReportCommand.SignIns.class,
    ReportCommand.Failures.class,
    ReportCommand.Usage.class,
    ReportCommand.Events.class,
    TotalsCommand.class,
    ReportWatchCommand.class
})
public final class ReportCommand extends CommandGroup {

    /** Shows who signed in. */
    @Command(
            name = "sign-ins",
            description = "Show who signed in and out, when and from where.",
            footer = "  usher report sign-ins --user alice --since 30d")
    static final class SignIns extends EventListCommand {
        @Override
        List<Kind> kinds() {
            return Objects.requireNonNull(Reports.KINDS.get("sign-ins"));
        }
    }

    /** Shows who failed. */
    @Command(
            name = "failures",
            description = "Show failed sign-ins and logons, and refused launches and certificates, with their reasons.",
            footer = "  usher report failures --address 203.0.113.0/24 --since 24h")
    static final class Failures extends EventListCommand {
        @Override
        List<Kind> kinds() {
            return Objects.requireNonNull(Reports.KINDS.get("failures"));
        }
    }

    /** Shows who used what. */
    @Command(
            name = "usage",
            description = "Show who launched which resource on which host, connected, disconnected and logged off.",
            footer = "  usher report usage --host h1 --from 2026-11-02 --to 2026-11-06 --csv > h1.csv")
    static final class Usage extends EventListCommand {
        @Override
        List<Kind> kinds() {
            return Objects.requireNonNull(Reports.KINDS.get("usage"));
        }
    }

    /** Shows everything. */
    @Command(
            name = "events",
            description = "Show all events of the access record, or those of some kinds.",
            footer = "  usher report events --kind enrollment --since 365d")
    static final class Events extends EventListCommand {
        @Mixin
        private KindOption kinds;

        @Override
        List<Kind> kinds() {
            return kinds.kinds();
        }
    }
}
