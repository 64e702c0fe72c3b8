package io.usher.node.cli.siteconfig;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.config.option.RawValue;
import io.usher.proto.v1.GetSiteConfigRequest;
import io.usher.proto.v1.GetSiteConfigResponse;
import io.usher.proto.v1.SiteConfigMachine;
import io.usher.proto.v1.SiteConfigSection;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigSetting;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the configuration, and the machines that do not follow it. */
@Command(
        name = "show",
        description = "Show the keys that are set, and the machines that override or failed to apply them. Secrets are"
                + " never shown.",
        footer = {"  usher site config show", "  usher site config show sign-in.directory -o wide"})
final class ConfigShowCommand extends ReadCommand {
    private static final TableLayout<SiteConfigSetting> TABLE = new TableLayout<>(
            SiteConfigSetting::getKey,
            List.of(
                    Column.of("KEY", SiteConfigSetting::getKey),
                    Column.of("VALUE", ServedConfig::shown),
                    Column.of("DEFAULT", setting -> String.join(", ", setting.getDefaultValuesList())),
                    Column.wide("DESCRIPTION", SiteConfigSetting::getHelp)));

    @Parameters(arity = "0..1", paramLabel = "SECTION", description = "Show all keys of this section, or one key.")
    private Optional<String> name = Optional.empty();

    @Option(names = "--all", description = "Also show the keys that are not set.")
    private boolean all;

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        GetSiteConfigResponse response = broker.call(
                SiteConfigServiceGrpc.getGetSiteConfigMethod(),
                GetSiteConfigRequest.newBuilder().setConsistency(consistency()).build());
        ServedConfig site = SiteValues.read(
                        broker,
                        response.getConfig(),
                        consistency(),
                        object -> name.map(object::isNamedBy).orElse(true))
                .keys();
        List<SiteConfigSetting> chosen = name.map(site::matching).orElseGet(site::settings);
        List<SiteConfigSetting> shown = chosen.stream()
                .filter(setting -> all || name.isPresent() || setting.getIsSet())
                .toList();
        List<SiteConfigSection> sections = site.config().getSectionsList().stream()
                .filter(section -> !Collections.disjoint(section.getSettingsList(), chosen))
                .toList();
        GetSiteConfigResponse.Builder printed = response.toBuilder();
        printed.getConfigBuilder().clearSections().addAllSections(sections);
        printer.list(printed.build(), shown, TABLE);
        if (!printer.isForPrograms()) {
            shown.stream()
                    .filter(setting -> !setting.getError().isEmpty())
                    .forEach(setting -> printNote("warning: " + setting.getKey() + " " + setting.getError()));
            sections.forEach(section -> section.getMachinesList().forEach(machine -> printNote(warning(machine))));
        }
        return ExitCode.DONE;
    }

    static String warning(SiteConfigMachine machine) {
        String what = machine.getState() == SiteConfigMachine.State.STATE_OVERRIDDEN
                ? " overrides " + machine.getSection() + " in its own configuration"
                : " could not apply " + machine.getSection();
        String detail = machine.getDetail().isEmpty() ? "" : ": " + machine.getDetail();
        return RawValue.visible("warning: " + machine.getMachine() + what + detail);
    }
}
