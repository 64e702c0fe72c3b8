package io.usher.node.cli.siteconfig;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Table;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.SettingsServiceGrpc;
import io.usher.proto.v1.SiteConfigSection;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigTestResult;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.TestSiteConfigRequest;
import io.usher.proto.v1.TestSiteConfigResponse;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Option;

/** Tests the sections that a command is about to change. A dry run tests nothing, since a test may send a message. */
public final class SectionTests {
    /** A test waits for servers that do not answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    @Option(names = "--skip-test", description = "Save the site's configuration without testing it first.")
    private boolean isSkipped;

    /** Throws unless the configuration in a batch of settings, if it has any, passes. */
    public void requirePassed(
            ClientCommand command, BrokerClient broker, Printer printer, ChangeSettingsRequest batch) {
        for (ChangeSettingsRequest.Change change : batch.getChangesList()) {
            if (change.hasUpdateSiteConfig() && isWanted(broker)) {
                try (BrokerClient trial = broker.asDryRun()) {
                    trial.call(SettingsServiceGrpc.getChangeSettingsMethod(), batch);
                }
                testAll(command, broker, printer, change.getUpdateSiteConfig(), "");
            }
        }
    }

    /** Throws unless the site would accept a change, and its sections pass. */
    void requirePassed(
            ClientCommand command, BrokerClient broker, Printer printer, UpdateSiteConfigRequest update, String user) {
        if (isWanted(broker)) {
            try (BrokerClient trial = broker.asDryRun()) {
                trial.call(SiteConfigServiceGrpc.getUpdateSiteConfigMethod(), update);
            }
            testAll(command, broker, printer, update, user);
        }
    }

    private boolean isWanted(BrokerClient broker) {
        return !isSkipped && !broker.settings().isDryRun();
    }

    private static void testAll(
            ClientCommand command, BrokerClient broker, Printer printer, UpdateSiteConfigRequest update, String user) {
        for (SiteConfigSection section : ServedConfig.read(broker).config().getSectionsList()) {
            List<SiteConfigValue> own = update.getChangesList().stream()
                    .filter(change -> section.getSettingsList().stream()
                            .anyMatch(setting -> setting.getKey().equals(change.getKey())))
                    .toList();
            if (!section.getTestable() || own.isEmpty() || isEmptyAfter(section, own)) {
                continue;
            }
            TestSiteConfigResponse outcome = run(broker, section.getId(), own, section.getTestsUser() ? user : "");
            command.printNote(
                    outcome.getResultsCount() == 0
                            ? "warning: " + section.getId() + " was not tested, since no running machine uses it"
                            : table(outcome, printer).render().stripTrailing());
            if (outcome.getFailed()) {
                throw new CommandFailedException(
                        ExitCode.NO,
                        "nothing was changed",
                        "the test of " + section.getId() + " failed",
                        "correct the cause, or save anyway with --skip-test");
            }
        }
    }

    private static boolean isEmptyAfter(SiteConfigSection section, List<SiteConfigValue> changes) {
        List<String> keys = changes.stream().map(SiteConfigValue::getKey).toList();
        return changes.stream().allMatch(change -> change.getValuesCount() == 0)
                && section.getSettingsList().stream().allMatch(one -> !one.getIsSet() || keys.contains(one.getKey()));
    }

    static TestSiteConfigResponse run(BrokerClient broker, String section, List<SiteConfigValue> changes, String user) {
        // The client divides a timeout among the brokers, and would begin a slow test again at the next one.
        Duration timeout = TIMEOUT.multipliedBy(broker.settings().servers().size());
        return broker.call(
                SiteConfigServiceGrpc.getTestSiteConfigMethod(),
                TestSiteConfigRequest.newBuilder()
                        .setSection(section)
                        .addAllChanges(changes)
                        .setUser(user)
                        .build(),
                Collections.max(List.of(timeout, broker.settings().timeout())));
    }

    static Table table(TestSiteConfigResponse outcome, Printer printer) {
        Table table = printer.table("MACHINE", "STEP", "RESULT", "DETAIL");
        for (SiteConfigTestResult result : outcome.getResultsList()) {
            Cell machine = Cell.of(result.getMachine());
            Cell ok = new Cell("ok", Cell.Tone.GOOD);
            for (SiteConfigTestResult.Step step : result.getStepsList()) {
                Cell passed = step.getWarning() ? new Cell("warning", Cell.Tone.ATTENTION) : ok;
                Cell verdict = step.getFailed() ? new Cell("FAILED", Cell.Tone.BAD) : passed;
                table.add(List.of(machine, Cell.of(step.getTitle()), verdict, Cell.of(step.getDetail())));
            }
            if (!result.getUser().isEmpty()) {
                String groups = result.getGroupsCount() == 0 ? "none" : String.join(", ", result.getGroupsList());
                table.add(List.of(machine, Cell.of("Groups of " + result.getUser()), ok, Cell.of(groups)));
            }
        }
        return table;
    }
}
