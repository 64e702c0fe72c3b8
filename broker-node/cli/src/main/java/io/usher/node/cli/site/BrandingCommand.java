package io.usher.node.cli.site;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.image.ImageKind;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.IconText;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.GetBrandingRequest;
import io.usher.proto.v1.GetBrandingResponse;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateBrandingResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The verbs for the branding of the portal. */
@Command(
        name = "branding",
        mixinStandardHelpOptions = true,
        description = "Show or change the portal's name, logo, color, sign-in notice and help-desk contact.")
@Subcommands({BrandingCommand.Get.class, BrandingCommand.Update.class})
public final class BrandingCommand extends CommandGroup {

    private static final TableLayout<Branding> TABLE = new TableLayout<>(
            Branding::getName,
            List.of(
                    Column.of("TITLE", Branding::getTitle),
                    Column.of("LOGO", branding -> IconText.readable(branding.getLogo())),
                    Column.of("COLOR", Branding::getColor),
                    Column.of(
                            "SIGN-IN-NOTICE",
                            branding -> branding.getSignInNotice().replace('\n', ' ')),
                    Column.of("HELP-DESK", Branding::getHelpDesk),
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

        @Option(names = "--title", paramLabel = "TEXT", description = "The name that users see, up to 64 characters.")
        private Optional<String> title = Optional.empty();

        @Option(
                names = "--logo",
                paramLabel = "FILE",
                converter = LogoConverter.class,
                description = "A PNG or JPEG file, which is scaled down if necessary, or none.")
        private Optional<String> logo = Optional.empty();

        @Option(names = "--color", paramLabel = "COLOR", description = "The accent color, such as '#00558c'.")
        private Optional<String> color = Optional.empty();

        @Option(
                names = "--sign-in-notice",
                paramLabel = "TEXT",
                description = "Shown on the sign-in page, up to 2,000 characters.")
        private Optional<String> notice = Optional.empty();

        @Option(
                names = "--help-desk",
                paramLabel = "CONTACT",
                description = "How users reach the help desk, such as a phone number, an email address or a URL.")
        private Optional<String> helpDesk = Optional.empty();

        @Mixin
        private PartialUpdate update;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Branding.Builder branding = Branding.newBuilder().setName("branding");
            Fields fields = new Fields()
                    .set("title", title, branding::setTitle)
                    .set("logo", logo, branding::setLogo)
                    .set("color", color, branding::setColor)
                    .set("sign_in_notice", notice, branding::setSignInNotice)
                    .set("help_desk", helpDesk, branding::setHelpDesk);
            UpdateBrandingResponse response =
                    update.send(broker, SiteServiceGrpc.getUpdateBrandingMethod(), branding, fields);
            printer.one(response, response.getBranding(), TABLE);
            printer.summary(ChangeVerb.UPDATE, "the branding");
            return ExitCode.DONE;
        }
    }

    /** Reads an image file into a data URL. */
    static final class LogoConverter implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            try {
                return value.isEmpty() || value.equals("none") ? "" : ImageKind.LOGO.read(Path.of(value));
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
