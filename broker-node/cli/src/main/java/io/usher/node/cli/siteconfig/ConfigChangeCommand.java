package io.usher.node.cli.siteconfig;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.Confirmation;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.security.LockoutOption;
import io.usher.node.wire.ConfigTexts;
import io.usher.proto.v1.SiteConfigMachine;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigSetting;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import io.usher.proto.v1.UpdateSiteConfigResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that tests a change of the configuration, and then saves it. */
abstract class ConfigChangeCommand extends ChangeCommand {

    @Mixin
    private SectionTests tests;

    @Option(names = "--allow-lockout", description = "Proceed even if administrators lose their way of signing in.")
    private boolean allowsLockout;

    @Option(names = "--etag", paramLabel = "ETAG", description = "Change only if the configuration has this etag.")
    private String etag = "";

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask before sign-ins are ended. Without a terminal the command never asks.")
    private boolean isConfirmed;

    final ExitCode save(
            BrokerClient broker, Printer printer, ServedConfig site, List<SiteConfigValue> changes, String user) {
        UpdateSiteConfigRequest request = UpdateSiteConfigRequest.newBuilder()
                .addAllChanges(changes)
                .setEtag(etag)
                .setAllowLockout(allowsLockout)
                .build();
        tests.requirePassed(this, broker, printer, request, user);
        confirmSignOuts(broker, request);
        UpdateSiteConfigResponse response = broker.call(SiteConfigServiceGrpc.getUpdateSiteConfigMethod(), request);
        List<String> keys = response.getChangedKeysList();
        List<SiteConfigSetting> changed = site.settings().stream()
                .filter(setting -> keys.contains(setting.getKey()))
                .toList();
        printer.list(response, changed, layout(ConfigTexts.fromProto(changes)));
        if (changed.isEmpty()) {
            printNote("Nothing to change: the site already has this configuration");
        } else {
            printer.summary(ChangeVerb.UPDATE, String.join(", ", keys));
        }
        LockoutOption.warn(this, response.getWarningsList());
        site.config().getSectionsList().stream()
                .filter(section -> !Collections.disjoint(section.getSettingsList(), changed))
                .flatMap(section -> section.getMachinesList().stream())
                .filter(machine -> machine.getState() == SiteConfigMachine.State.STATE_OVERRIDDEN)
                .forEach(machine -> printNote(ConfigShowCommand.warning(machine)));
        return ExitCode.DONE;
    }

    private void confirmSignOuts(BrokerClient broker, UpdateSiteConfigRequest request) {
        if (isDryRun() || isConfirmed || !surroundings().terminal().isInteractive()) {
            return;
        }
        try (BrokerClient trial = broker.asDryRun()) {
            int count = trial.call(SiteConfigServiceGrpc.getUpdateSiteConfigMethod(), request)
                    .getEndedSignIns();
            String question = "This ends " + count + (count == 1 ? " sign-in" : " sign-ins") + ". Continue?";
            if (count > 0 && !surroundings().terminal().confirms(question)) {
                throw Confirmation.declined();
            }
        }
    }

    private static TableLayout<SiteConfigSetting> layout(Map<String, List<String>> after) {
        return new TableLayout<>(
                SiteConfigSetting::getKey,
                List.of(
                        Column.of("KEY", SiteConfigSetting::getKey),
                        Column.of("BEFORE", ServedConfig::shown),
                        Column.of(
                                "AFTER", one -> ServedConfig.shown(one, after.getOrDefault(one.getKey(), List.of())))));
    }
}
