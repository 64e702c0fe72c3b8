package io.usher.node.cli.siteconfig;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.Printer;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.TestSiteConfigResponse;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The verbs for the site's configuration. */
@Command(
        name = "config",
        mixinStandardHelpOptions = true,
        description =
                "Show or change all site-wide values: timeouts, security, branding, address, directory, mail and more.")
@Subcommands({
    ConfigShowCommand.class,
    SiteConfigCommand.Set.class,
    SiteConfigCommand.Unset.class,
    SiteConfigCommand.Test.class
})
public final class SiteConfigCommand extends CommandGroup {

    /** Sets keys. */
    @Command(
            name = "set",
            description = {
                "Test new values, and save them if the test passes. All machines follow without a restart.",
                "Give secrets with --prompt or --from-file. A new server address or CA needs its secret again."
            },
            footer = {
                "  usher site config set windows.domain=corp.example",
                "  usher site config set site.disconnected-timeout=8h security.second-factor=required",
                "  usher site config set --prompt sign-in.directory.password --user vera"
            })
    static final class Set extends ConfigChangeCommand {
        @Parameters(arity = "0..*", paramLabel = "KEY=VALUE", description = "A new value; commas separate list items.")
        private List<String> pairs = List.of();

        @Mixin
        private ValueOptions values;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            SiteValues site = SiteValues.forChange(broker, values.arguments(pairs));
            List<SiteConfigValue> changes =
                    values.changes(site.keys(), pairs, surroundings().terminal());
            if (changes.isEmpty()) {
                throw new ParameterException(spec().commandLine(), "expected KEY=VALUE, --from-file or --prompt");
            }
            return save(broker, printer, site, changes, values.user());
        }
    }

    /** Unsets keys. */
    @Command(
            name = "unset",
            description = "Reset keys to their defaults, or remove a whole section with its secrets.",
            footer = {"  usher site config unset windows.domain-controllers", "  usher site config unset mail"})
    static final class Unset extends ConfigChangeCommand {
        @Parameters(arity = "1..*", paramLabel = "KEY", description = "A key or a section.")
        private List<String> names = List.of();

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            SiteValues site = SiteValues.forChange(broker, names);
            return save(broker, printer, site, ValueOptions.removals(site.keys(), names), "");
        }
    }

    /** Tests a section. */
    @Command(
            name = "test",
            description = "Test a section on the machines that use it, with or without changes. Saves nothing.",
            footer = {
                "  usher site config test sign-in.directory --user vera",
                "  usher site config test mail mail.to=me@corp.example"
            })
    static final class Test extends ClientCommand {
        @Parameters(index = "0", paramLabel = "SECTION", description = "The section, such as sign-in.directory.")
        private String section;

        @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY=VALUE", description = "A value to try.")
        private List<String> pairs = List.of();

        @Mixin
        private ValueOptions values;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            List<SiteConfigValue> changes = values.changes(
                    ServedConfig.read(broker), pairs, surroundings().terminal());
            TestSiteConfigResponse outcome = SectionTests.run(broker, section, changes, values.user());
            if (outcome.getResultsCount() == 0) {
                throw new CommandFailedException(
                        ExitCode.CONFLICT,
                        "cannot test " + section,
                        "no running machine uses it",
                        "see 'usher gateway list' and 'usher site config show'");
            }
            if (printer.isForPrograms()) {
                printer.message(outcome);
            } else if (printer.isForNames()) {
                outcome.getResultsList().forEach(result -> printer.line(result.getMachine()));
            } else {
                printer.print(SectionTests.table(outcome, printer));
            }
            return outcome.getFailed() ? ExitCode.NO : ExitCode.DONE;
        }
    }
}
