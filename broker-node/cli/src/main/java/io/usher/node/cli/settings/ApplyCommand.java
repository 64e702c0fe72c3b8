package io.usher.node.cli.settings;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.AppliedTable;
import io.usher.node.cli.power.PowerChecks;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.SettingsChange;
import io.usher.proto.v1.SettingsChange.Change;
import io.usher.proto.v1.SettingsCopy;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Gives the site the settings of files. */
@Command(
        name = "apply",
        description = {
            "Apply settings from files, all or nothing: pools, resources, schedules and everything else. Settings"
                    + " that a file omits keep their current values; a key without a value resets to the"
                    + " default.",
            "The keys are the options of the other commands, without the dashes: see 'usher pool create --help', or"
                    + " start from the output of 'usher export'."
        },
        footer = {
            "  usher apply -f site.yaml --dry-run",
            "  usher apply -f pools.yaml -f resources.yaml",
            "  usher apply -f settings/ --prune",
            "  echo 'pools: {office: {method: least-sessions}}' | usher apply -f -"
        })
public final class ApplyCommand extends ChangeCommand {
    private static final int MAX_NAMED = 10;
    private static final int MAX_PROBLEMS = 50;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            required = true,
            description = "YAML or JSON with settings, a folder of such files, or - for standard input. Repeat the"
                    + " option for several.")
    private List<String> files = List.of();

    @Option(
            names = "--prune",
            description = "Also delete objects that are not in the files, for the kinds that have a section there."
                    + " Hosts are never deleted.")
    private boolean prune;

    @Mixin
    private BatchOptions batch;

    @Override
    public OutputFormat defaultFormat() {
        return OutputFormat.TABLE;
    }

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        SettingsFile settings = new SettingsFile(now());
        new SettingsInput(System.in).into(settings, files);
        requireNoProblem(settings.problems());
        List<PlannedChange> plan = SettingsPlan.toApply(settings, broker, prune, now());
        requireNoProblem(settings.problems());
        requireOneRequest(plan);
        settings.warnings().stream().limit(MAX_PROBLEMS).forEach(warning -> printNote("warning: " + warning));
        confirmDeletions(plan);
        plan.forEach(change -> change.request().ifPresent(request -> checkPower(broker, request)));
        ChangeRun.Outcome outcome = ChangeRun.of(plan, broker, requestId(), batch.sender(this, broker, printer));
        print(outcome.changes(), printer);
        outcome.requireDone("cannot apply the settings");
        outcome.summarize(printer, ChangeVerb.APPLY);
        return ExitCode.DONE;
    }

    private static void requireNoProblem(List<String> problems) {
        if (problems.isEmpty()) {
            return;
        }
        String lines = problems.stream()
                .limit(MAX_PROBLEMS)
                .map(problem -> System.lineSeparator() + "  " + problem)
                .collect(Collectors.joining());
        String more = problems.size() > MAX_PROBLEMS
                ? System.lineSeparator() + "  and " + (problems.size() - MAX_PROBLEMS) + " more"
                : "";
        throw new CommandFailedException(
                ExitCode.USAGE,
                "cannot apply the settings",
                "nothing was changed",
                "correct these lines:" + lines + more);
    }

    private static void requireOneRequest(List<PlannedChange> plan) {
        long count = plan.stream().filter(PlannedChange::isSent).count();
        long bytes = ChangeRun.size(plan);
        if (count > ChangeRun.MAX_CHANGES || bytes > ChangeRun.MAX_BYTES) {
            String excess = count > ChangeRun.MAX_CHANGES
                    ? "one run changes at most " + ChangeRun.MAX_CHANGES + " objects, found " + count
                    : "the changes of one run have at most " + ChangeRun.MAX_BYTES + " bytes, found " + bytes;
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "cannot apply the settings",
                    excess + ", and nothing was changed",
                    "split the file, and apply the parts one after the other without --prune");
        }
    }

    private void checkPower(BrokerClient broker, ChangeSettingsRequest.Change change) {
        if (change.hasCreatePool()) {
            PowerChecks.warnIfIneffective(
                    this,
                    change.getCreatePool().getPoolId(),
                    change.getCreatePool().getPool());
        } else if (change.hasUpdatePool()) {
            PowerChecks.warnIfIneffective(this, broker, change.getUpdatePool());
        }
    }

    private void confirmDeletions(List<PlannedChange> plan) {
        List<String> deleted = plan.stream()
                .flatMap(step -> step.change().getChange() == Change.CHANGE_DELETE
                        ? Stream.of(step.change().getObject())
                        : ConfigPlan.pruned(step))
                .toList();
        if (!deleted.isEmpty()) {
            String names = deleted.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
            String more = deleted.size() > MAX_NAMED ? " and " + (deleted.size() - MAX_NAMED) + " more" : "";
            askFirst("would delete " + names + more, "Delete " + names + more + "?");
        }
    }

    private static void print(List<SettingsChange> changes, Printer printer) {
        SettingsCopy all = SettingsCopy.newBuilder().addAllChanges(changes).build();
        List<SettingsChange> changing = changes.stream()
                .filter(change -> change.getChange() != Change.CHANGE_UNCHANGED)
                .toList();
        if (printer.isForPeople() && changing.isEmpty()) {
            printer.line("Nothing to change: the site already has these settings");
        } else if (printer.isForPeople()) {
            printer.print(AppliedTable.of(changing, printer));
        } else {
            printer.list(all, changing, AppliedTable.names());
        }
    }
}
