package io.usher.node.cli.host;

import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.ClosingOptions;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.StartConverter;
import io.usher.node.cli.option.StepConverter;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.ScheduleTable;
import io.usher.node.cli.verb.DeleteCommand;
import io.usher.node.cli.verb.GetCommand;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.CreateScheduleRequest;
import io.usher.proto.v1.CreateScheduleResponse;
import io.usher.proto.v1.GetScheduleResponse;
import io.usher.proto.v1.ListSchedulesRequest;
import io.usher.proto.v1.ListSchedulesResponse;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.ScheduleServiceGrpc;
import io.usher.proto.v1.UpdateScheduleResponse;
import java.io.PrintWriter;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The verbs for schedules. */
@Command(
        name = "schedule",
        mixinStandardHelpOptions = true,
        description = "Manage schedules: one-time or recurring maintenance of pools.")
@Subcommands({
    ScheduleCommand.Create.class,
    ScheduleCommand.Get.class,
    ScheduleCommand.ListAll.class,
    ScheduleCommand.Update.class,
    ScheduleCommand.Delete.class
})
public final class ScheduleCommand extends CommandGroup {

    /** How late the first step may be. */
    private static final Duration LATEST = Duration.ofMinutes(15);

    /** When it starts. */
    static final class Start {
        @Option(
                names = "--at",
                paramLabel = "TIME",
                converter = StartConverter.class,
                description = "Start once, as in 2026-11-24T22:00:00Z; or, in --time-zone, as in"
                        + " 2026-11-24T22:00, or 22:00 for the next such time.")
        private Optional<StartConverter.Start> at = Optional.empty();

        @Option(
                names = "--cron",
                paramLabel = "EXPRESSION",
                description = "Recurring start, as a cron expression: minute, hour, day of the month, month, day of"
                        + " the week.")
        private Optional<String> cron = Optional.empty();
    }

    /** What is done, and where. */
    static final class Plan {
        @Option(
                names = "--pool",
                paramLabel = "POOL",
                converter = NameConverter.Pool.class,
                description = "The pool to maintain. Required for a new schedule.")
        private Optional<String> pool = Optional.empty();

        @Option(names = "--time-zone", paramLabel = "ZONE", description = "Time zone of --cron and --at. Default: UTC.")
        private Optional<String> timeZone = Optional.empty();

        @Option(
                names = "--step",
                paramLabel = "OFFSET=ACTION",
                converter = StepConverter.class,
                completionCandidates = WordConverter.Maintenance.class,
                description = "An action and its offset from the start, negative for before it. Repeat the option"
                        + " for more steps, in chronological order. For a message, add a colon and the text."
                        + " Required for a new schedule. Actions: ${COMPLETION-CANDIDATES}.")
        private List<Schedule.Step> steps = List.of();

        @Option(
                names = "--batch-size",
                paramLabel = "HOSTS",
                description = "Run the steps on this many hosts at a time, up to 100. The next batch starts when these"
                        + " hosts have come back. Default: 0, the whole pool at once.")
        private Optional<Integer> batchSize = Optional.empty();

        Fields fill(Schedule.Builder schedule, Optional<Start> start, Instant now) {
            Fields fields = new Fields()
                    .set("pool", pool, schedule::setPool)
                    .set("batch_size", batchSize, schedule::setBatchSize)
                    // With --at, it only defines the time of the start.
                    .set("time_zone", isOnce(start) ? Optional.empty() : timeZone, schedule::setTimeZone)
                    .set("steps", Optional.of(steps).filter(list -> !list.isEmpty()), schedule::addAllSteps);
            // --at and --cron are mutually exclusive, so setting one clears the other.
            return start.map(given -> fields.set(
                                    "recurrence", Optional.of(given.cron.orElse("")), schedule::setRecurrence)
                            .set(
                                    "start_time",
                                    Optional.of(given.at),
                                    at -> at.map(time -> time.in(zone(), now).toEpochMilli())
                                            .map(Timestamps::fromMillis)
                                            .ifPresent(schedule::setStartTime)))
                    .orElse(fields);
        }

        private static boolean isOnce(Optional<Start> start) {
            return start.flatMap(given -> given.at).isPresent();
        }

        private ZoneId zone() {
            String zone = timeZone.orElse("UTC");
            try {
                return ZoneId.of(zone);
            } catch (DateTimeException e) {
                throw new CommandFailedException(
                        ExitCode.USAGE,
                        "cannot compute the start",
                        "unknown time zone '" + zone + "'",
                        "use a name such as Europe/Berlin or UTC");
            }
        }
    }

    /** The next starts and any warnings, on standard error, because programs read the name on standard output. */
    private static void remark(Schedule schedule, Printer printer, ClientCommand command) {
        PrintWriter err = command.spec().commandLine().getErr();
        if (printer.isForNames() && schedule.getNextStartTimesCount() > 0) {
            err.println("next starts: " + ScheduleTable.next(schedule));
        }
        warn(schedule, err);
    }

    private static void warn(Schedule schedule, PrintWriter err) {
        schedule.getWarningsList()
                .forEach(warning -> err.println("warning: schedule " + Wording.id(schedule.getName()) + ": "
                        + new Cell(warning, Cell.Tone.NORMAL).text()));
        err.flush();
    }

    /** Warns of a start that is too far in the past. One that is only slightly late runs at once. */
    private static void warnOfThePast(Schedule schedule, ClientCommand command) {
        long untilFirstStep =
                Math.max(0, Durations.toMillis(schedule.getSteps(0).getOffset()));
        long latest = Timestamps.toMillis(schedule.getStartTime()) + untilFirstStep + LATEST.toMillis();
        if (schedule.hasStartTime() && latest < command.now().toEpochMilli()) {
            PrintWriter err = command.spec().commandLine().getErr();
            err.println("warning: the schedule never starts, because its start was more than 15 minutes ago, at "
                    + Timestamps.toString(schedule.getStartTime()) + "; see 'usher schedule update "
                    + Wording.id(schedule.getName()) + " --at TIME'");
            err.flush();
        }
    }

    /** Plans maintenance. */
    @Command(
            name = "create",
            description = "Schedule maintenance of a pool.",
            footer = {
                "  usher schedule create night --pool office --cron '0 2 * * 0' --time-zone Europe/Berlin"
                        + " --step '-10m=message:We close at two.' --step 0s=drain --step 1h=log-off --step 2h=reset"
                        + " --step 2h=reboot --step 3h=enable",
                "  usher schedule create patch --pool office --cron '0 1 * * 0' --batch-size 2"
                        + " --step 0s=drain-until-restart --step 15m=log-off --step 20m=reboot",
                "  usher schedule create tonight --pool lab --at 22:00 --time-zone Europe/Berlin --step 0s=disable"
            })
    static final class Create extends ChangeCommand {
        @Parameters(
                paramLabel = "ID",
                converter = NameConverter.ScheduleId.class,
                description = "Id of the new schedule.")
        private String id;

        @ArgGroup(multiplicity = "1")
        private Start start = new Start();

        @Mixin
        private Plan plan;

        @Mixin
        private ClosingOptions closing;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            if (plan.pool.isEmpty() || plan.steps.isEmpty()) {
                throw new ParameterException(spec().commandLine(), "a new schedule needs --pool and --step");
            }
            if (start.at.isEmpty() && start.cron.isEmpty()) {
                throw new ParameterException(spec().commandLine(), "give the start with --at or --cron");
            }
            Schedule.Builder schedule = Schedule.newBuilder().setAllowBelowMinimum(closing.belowMinimum());
            plan.fill(schedule, Optional.of(start), now());
            // Stored with --at too, so that the start is displayed in this zone.
            plan.timeZone.ifPresent(schedule::setTimeZone);
            CreateScheduleResponse response = broker.call(
                    ScheduleServiceGrpc.getCreateScheduleMethod(),
                    CreateScheduleRequest.newBuilder()
                            .setScheduleId(id)
                            .setSchedule(schedule)
                            .build());
            printer.one(response, response.getSchedule(), ScheduleTable.view());
            printer.summary(ChangeVerb.CREATE, "schedule " + id);
            remark(response.getSchedule(), printer, this);
            warnOfThePast(response.getSchedule(), this);
            return ExitCode.DONE;
        }
    }

    /** Changes a schedule. */
    @Command(
            name = "update",
            description = {
                "Change a schedule. Only the given options change. Refused while an occurrence is running.",
                "--step replaces all steps."
            },
            footer = {
                "  usher schedule update night --cron '0 3 * * 0'",
                "  usher schedule update night --step 0s=drain --step 1h=enable --etag 88-0"
            })
    static final class Update extends ChangeCommand {
        @Parameters(paramLabel = "SCHEDULE", converter = NameConverter.Schedule.class, description = "The schedule.")
        private String name;

        @Option(
                names = "--at",
                paramLabel = "TIME",
                converter = StartConverter.class,
                description = "Start once, as in 2026-11-24T22:00:00Z; or, in --time-zone, as in"
                        + " 2026-11-24T22:00, or 22:00 for the next such time.")
        private Optional<StartConverter.Start> at = Optional.empty();

        @Option(
                names = "--cron",
                paramLabel = "EXPRESSION",
                description = "Recurring start, as a cron expression: minute, hour, day of the month, month, day of"
                        + " the week.")
        private Optional<String> cron = Optional.empty();

        @Mixin
        private Plan plan;

        @Mixin
        private PartialUpdate update;

        @Option(
                names = "--allow-below-minimum",
                arity = "0..1",
                paramLabel = "BOOLEAN",
                description = "Allow fewer open hosts than --min-open-hosts of the pool; false to withdraw that.")
        private Optional<Boolean> belowMinimum = Optional.empty();

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Schedule.Builder schedule = Schedule.newBuilder().setName(name);
            Fields fields = plan.fill(schedule, start(), now())
                    .set("allow_below_minimum", belowMinimum, schedule::setAllowBelowMinimum);
            UpdateScheduleResponse response =
                    update.send(broker, ScheduleServiceGrpc.getUpdateScheduleMethod(), schedule, fields);
            printer.one(response, response.getSchedule(), ScheduleTable.view());
            printer.summary(ChangeVerb.UPDATE, "schedule " + Wording.id(name));
            remark(response.getSchedule(), printer, this);
            if (at.isPresent()) {
                warnOfThePast(response.getSchedule(), this);
            }
            return ExitCode.DONE;
        }

        private Optional<Start> start() {
            if (at.isPresent() && cron.isPresent()) {
                throw new ParameterException(spec().commandLine(), "give either --at or --cron");
            }
            if (at.filter(StartConverter.Start::isLocal).isPresent() && plan.timeZone.isEmpty()) {
                // The schedule may have one of its own, which is not known here and not UTC.
                throw new ParameterException(
                        spec().commandLine(), "give the time zone with --time-zone, or an offset in --at, such as Z");
            }
            Start start = new Start();
            start.at = at;
            start.cron = cron;
            return at.isPresent() || cron.isPresent() ? Optional.of(start) : Optional.empty();
        }
    }

    /** Shows one schedule. */
    @Command(name = "get", description = "Show one schedule.", footer = "  usher schedule get night")
    static final class Get extends GetCommand {
        @Parameters(paramLabel = "SCHEDULE", converter = NameConverter.Schedule.class, description = "The schedule.")
        private String name;

        @Override
        protected Lookup<?, ?, ?> lookup() {
            return new Lookup<>(
                    ScheduleServiceGrpc.getGetScheduleMethod(),
                    name,
                    GetScheduleResponse::getSchedule,
                    ScheduleTable.view());
        }
    }

    /** Shows all schedules. */
    @Command(name = "list", description = "Show all schedules.", footer = "  usher schedule list")
    static final class ListAll extends ReadCommand {
        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListSchedulesResponse response = pages.read(
                    broker,
                    ScheduleServiceGrpc.getListSchedulesMethod(),
                    ListSchedulesRequest.newBuilder()
                            .setConsistency(consistency())
                            .build());
            printer.list(response, response.getSchedulesList(), ScheduleTable.view());
            response.getSchedulesList()
                    .forEach(schedule -> warn(schedule, spec().commandLine().getErr()));
            return ExitCode.DONE;
        }
    }

    /** Deletes a schedule. */
    @Command(
            name = "delete",
            description = "Delete a schedule, even while it is running. Then the hosts that it has closed open again.",
            footer = "  usher schedule delete night --yes")
    static final class Delete extends DeleteCommand {
        @Parameters(paramLabel = "SCHEDULE", converter = NameConverter.Schedule.class, description = "The schedule.")
        private String name;

        @Override
        protected Deletion deletion() {
            return new Deletion(
                    ScheduleServiceGrpc.getDeleteScheduleMethod(),
                    name,
                    "Delete " + name + "?",
                    ChangeVerb.DELETE,
                    "schedule");
        }
    }
}
