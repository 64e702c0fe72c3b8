package io.usher.node.cli.security;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.table.SettingColumns;
import io.usher.node.cli.schema.SettingOptions;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.node.wire.AlwaysOn;
import io.usher.proto.v1.GetSecuritySettingsRequest;
import io.usher.proto.v1.GetSecuritySettingsResponse;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateSecuritySettingsResponse;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verbs for the security settings. */
@Command(
        name = "security",
        mixinStandardHelpOptions = true,
        description = "Show or change the security settings of the site.")
@Subcommands({SecurityCommand.Get.class, SecurityCommand.Update.class})
public final class SecurityCommand extends CommandGroup {

    private static final SettingColumns<SecuritySettings> SETTINGS =
            new SettingColumns<>(SecuritySettings.getDescriptor());

    private static final TableLayout<SecuritySettings> TABLE = SETTINGS.layout(
            SecuritySettings::getName,
            List.of(
                    SETTINGS.of("HOST-ACCOUNT-ROLES"),
                    SETTINGS.of("SIGN-IN-LIFETIME"),
                    SETTINGS.of("IDLE-TIMEOUT"),
                    SETTINGS.of("RECORD-DAYS"),
                    SETTINGS.wide("PORTAL-URL"),
                    SETTINGS.of("SECOND-FACTOR"),
                    SETTINGS.wide("ENROLL-UNTIL"),
                    SETTINGS.wide("EXEMPT"),
                    SETTINGS.wide("CLAIMS"),
                    Column.wide("ETAG", SecuritySettings::getEtag)));

    /** Shows the settings. */
    @Command(name = "get", description = "Show the security settings.", footer = "  usher security get")
    static final class Get extends ReadCommand {
        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            GetSecuritySettingsResponse response = broker.call(
                    SiteServiceGrpc.getGetSecuritySettingsMethod(),
                    GetSecuritySettingsRequest.newBuilder()
                            .setConsistency(consistency())
                            .build());
            printer.one(response, response.getSecuritySettings(), TABLE);
            return ExitCode.DONE;
        }
    }

    /** Changes the settings. */
    @Command(
            name = "update",
            description = "Change security settings. Only the given options change.",
            footer = {
                "  usher security update --second-factor required",
                "  usher security update --sign-in-lifetime 10h --sign-in-idle-timeout 1h"
            })
    static final class Update extends ChangeCommand {
        @Mixin
        private final SettingOptions options = new SettingOptions(SecuritySettings.getDescriptor());

        @Mixin
        private PartialUpdate update;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            SecuritySettings.Builder settings = SecuritySettings.newBuilder().setName("securitySettings");
            Fields fields = options.fill(settings);
            options.ignored().forEach(key -> printNote("warning: " + AlwaysOn.notice(key)));
            if (fields.isEmpty() && !options.ignored().isEmpty()) {
                return ExitCode.DONE;
            }
            UpdateSecuritySettingsResponse response =
                    update.send(broker, SiteServiceGrpc.getUpdateSecuritySettingsMethod(), settings, fields);
            printer.one(response, response.getSecuritySettings(), TABLE);
            printer.summary(ChangeVerb.UPDATE, "the security settings");
            response.getWarningsList().forEach(text -> printNote("warning: " + text));
            return ExitCode.DONE;
        }
    }
}
