package io.usher.node.cli.siteconfig;

import com.google.protobuf.Message;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.schema.Changes;
import io.usher.node.cli.security.LockoutOption;
import io.usher.node.siteconfig.section.HostAccountsSection;
import io.usher.node.siteconfig.section.PortalSection;
import io.usher.node.wire.AlwaysOn;
import io.usher.node.wire.ConfigTexts;
import io.usher.node.wire.Plural;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.ReadConsistency;
import io.usher.proto.v1.RemoveSharedAddressRequest;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SetSharedAddressRequest;
import io.usher.proto.v1.SettingsServiceGrpc;
import io.usher.proto.v1.SharedAddress;
import io.usher.proto.v1.SiteConfigMachine;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigSetting;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.UpdateSecuritySettingsResponse;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import io.usher.proto.v1.UpdateSiteConfigResponse;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** A command that tests a change of the configuration, and then saves it. */
abstract class ConfigChangeCommand extends ChangeCommand {

    @Mixin
    private SectionTests tests;

    @Option(names = "--allow-lockout", description = "Proceed even if administrators lose their way of signing in.")
    private boolean allowsLockout;

    @Option(names = "--etag", paramLabel = "ETAG", description = "Change only if the configuration has this etag.")
    private String etag = "";

    final ExitCode save(
            BrokerClient broker, Printer printer, SiteValues values, List<SiteConfigValue> given, String user) {
        given.stream()
                .filter(SiteValues::isIgnored)
                .forEach(change -> printNote("warning: " + AlwaysOn.notice(change.getKey())));
        List<SiteConfigValue> changes =
                given.stream().filter(change -> !SiteValues.isIgnored(change)).toList();
        ServedConfig site = values.keys();
        List<SiteValues.Update> updates = values.updates(changes, now());
        UpdateSiteConfigRequest request = UpdateSiteConfigRequest.newBuilder()
                .addAllChanges(changes.stream()
                        .filter(change -> SiteObject.of(change.getKey()).isEmpty())
                        .toList())
                .setEtag(etag)
                .setAllowLockout(allowsLockout)
                .build();
        requireCombinable(request, updates);
        if (request.getChangesCount() > 0) {
            tests.requirePassed(this, broker, printer, request, user);
            confirmSignOuts(broker, request);
        }
        UpdateSiteConfigResponse.Builder response = send(broker, request, updates).toBuilder();
        Map<String, List<String>> after = new HashMap<>(ConfigTexts.fromProto(request.getChangesList()));
        for (SiteValues.Update update : updates) {
            after.putAll(update.after());
            response.addAllChangedKeys(update.after().keySet());
        }
        print(printer, site, response.build(), after);
        warnOfPortalUrl(broker, after);
        return ExitCode.DONE;
    }

    private void requireCombinable(UpdateSiteConfigRequest config, List<SiteValues.Update> updates) {
        if (!updates.isEmpty() && !etag.isEmpty()) {
            throw new ParameterException(
                    spec().commandLine(),
                    "--etag does not cover the section "
                            + updates.get(0).object().id());
        }
        if (updates.stream().anyMatch(update -> update.object() == SiteObject.ADDRESS)
                && updates.size() + config.getChangesCount() > 1) {
            throw new ParameterException(spec().commandLine(), "change the address in a command of its own");
        }
    }

    /** Makes all changes or none. A single one needs no batch, which could not hold the address. */
    private UpdateSiteConfigResponse send(
            BrokerClient broker, UpdateSiteConfigRequest config, List<SiteValues.Update> updates) {
        boolean hasConfig = config.getChangesCount() > 0;
        if (updates.isEmpty()) {
            return hasConfig
                    ? broker.call(SiteConfigServiceGrpc.getUpdateSiteConfigMethod(), config)
                    : UpdateSiteConfigResponse.getDefaultInstance();
        }
        if (updates.size() == 1 && !hasConfig) {
            Message response = Changes.send(request(updates.get(0)), broker);
            return UpdateSiteConfigResponse.newBuilder()
                    .setHeader((ResponseHeader)
                            response.getField(response.getDescriptorForType().findFieldByName("header")))
                    .addAllWarnings(
                            response instanceof UpdateSecuritySettingsResponse security
                                    ? security.getWarningsList()
                                    : List.of())
                    .build();
        }
        ChangeSettingsRequest.Builder batch = ChangeSettingsRequest.newBuilder().setAllowLockout(allowsLockout);
        updates.forEach(update -> batch.addChanges(Changes.update(update.changed(), update.mask())));
        if (hasConfig) {
            batch.addChangesBuilder().setUpdateSiteConfig(config);
        }
        // The answer to a batch does not say which keys have changed.
        UpdateSiteConfigResponse trial =
                hasConfig ? dryRun(broker, config) : UpdateSiteConfigResponse.getDefaultInstance();
        return trial.toBuilder()
                .setHeader(broker.call(SettingsServiceGrpc.getChangeSettingsMethod(), batch.build())
                        .getHeader())
                .build();
    }

    private Message request(SiteValues.Update update) {
        if (!(update.changed() instanceof SharedAddress address)) {
            return Changes.request(Changes.update(update.changed(), update.mask()));
        }
        if (!address.equals(SharedAddress.getDefaultInstance())) {
            return SetSharedAddressRequest.newBuilder()
                    .setSharedAddress(address)
                    .build();
        }
        askFirst(
                "disconnects the users at the site's address",
                "Remove the address of the site, and disconnect its users?");
        return RemoveSharedAddressRequest.getDefaultInstance();
    }

    /** 'usher site create --name' sets a portal URL, which a later name does not replace. */
    private void warnOfPortalUrl(BrokerClient broker, Map<String, List<String>> after) {
        List<String> names = after.getOrDefault(PortalSection.NAMES.name(), List.of());
        if (!names.isEmpty() && !after.containsKey("security.portal-url")) {
            String url = ((SecuritySettings)
                            SiteObject.SECURITY.read(broker, ReadConsistency.READ_CONSISTENCY_UNSPECIFIED))
                    .getPortalUrl();
            if (!url.isEmpty()
                    && names.stream().noneMatch(url.replaceAll("^https://|:[0-9]+$", "")::equalsIgnoreCase)) {
                printNote(
                        "warning: links still lead to " + url + "; see 'usher site config unset security.portal-url'");
            }
        }
    }

    private void print(
            Printer printer, ServedConfig site, UpdateSiteConfigResponse response, Map<String, List<String>> after) {
        List<String> keys = response.getChangedKeysList();
        List<SiteConfigSetting> changed = site.config().getSectionsList().stream()
                .flatMap(section -> section.getSettingsList().stream())
                .filter(setting -> keys.contains(setting.getKey()))
                .toList();
        Map<String, List<String>> stored = new HashMap<>(after);
        // The site itself sets this key when its last other sign-in method is removed.
        changed.stream()
                .filter(setting -> setting.getKey().equals(HostAccountsSection.ENABLED.name()) && !setting.getIsSet())
                .filter(setting ->
                        after.getOrDefault(setting.getKey(), List.of()).isEmpty())
                .forEach(setting -> stored.put(setting.getKey(), List.of("false")));
        printer.list(response, changed, layout(stored));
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
    }

    private void confirmSignOuts(BrokerClient broker, UpdateSiteConfigRequest request) {
        if (isDryRun() || !surroundings().terminal().isInteractive()) {
            return;
        }
        int count = dryRun(broker, request).getEndedSignIns();
        String question = "This ends " + Plural.of(count, "sign-in") + ". Continue?";
        if (count > 0) {
            askFirst("ends sign-ins", question);
        }
    }

    private static UpdateSiteConfigResponse dryRun(BrokerClient broker, UpdateSiteConfigRequest request) {
        try (BrokerClient trial = broker.asDryRun()) {
            return trial.call(SiteConfigServiceGrpc.getUpdateSiteConfigMethod(), request);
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
