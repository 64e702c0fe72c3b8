package io.usher.node.cli.site;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.table.SettingColumns;
import io.usher.node.cli.schema.SettingOptions;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.GetBrandingRequest;
import io.usher.proto.v1.GetBrandingResponse;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateBrandingResponse;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verbs for the branding of the portal. */
@Command(
        name = "branding",
        mixinStandardHelpOptions = true,
        description = "Show or change the portal's name, logo, color, sign-in notice and help-desk contact.")
@Subcommands({BrandingCommand.Get.class, BrandingCommand.Update.class})
public final class BrandingCommand extends CommandGroup {

    private static final SettingColumns<Branding> SETTINGS = new SettingColumns<>(Branding.getDescriptor());

    private static final TableLayout<Branding> TABLE = SETTINGS.layout(
            Branding::getName,
            List.of(
                    SETTINGS.of("TITLE"),
                    SETTINGS.of("LOGO"),
                    SETTINGS.of("COLOR"),
                    SETTINGS.of("SIGN-IN-NOTICE"),
                    SETTINGS.of("HELP-DESK"),
                    Column.wide("ETAG", Branding::getEtag)));

    /** Shows the branding. */
    @Command(name = "get", description = "Show the branding of the portal.", footer = "  usher branding get")
    static final class Get extends ReadCommand {

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            GetBrandingResponse response = broker.call(
                    SiteServiceGrpc.getGetBrandingMethod(),
                    GetBrandingRequest.newBuilder()
                            .setConsistency(consistency())
                            .build());
            printer.one(response, response.getBranding(), TABLE);
            return ExitCode.DONE;
        }
    }

    /** Changes the branding. */
    @Command(
            name = "update",
            description = {
                "Change the branding of the portal. Only the given options change; an empty value removes one.",
                "Visitors see all of it before they sign in."
            },
            footer = {
                "  usher branding update --title 'Example Desktops' --color '#00558c' --help-desk help@example.net",
                "  usher branding update --sign-in-notice 'For authorized use only.' --logo none"
            })
    static final class Update extends ChangeCommand {

        @Mixin
        private final SettingOptions settings = new SettingOptions(Branding.getDescriptor());

        @Mixin
        private PartialUpdate update;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Branding.Builder branding = Branding.newBuilder().setName("branding");
            UpdateBrandingResponse response =
                    update.send(broker, SiteServiceGrpc.getUpdateBrandingMethod(), branding, settings.fill(branding));
            printer.one(response, response.getBranding(), TABLE);
            printer.summary(ChangeVerb.UPDATE, "the branding");
            return ExitCode.DONE;
        }
    }
}
