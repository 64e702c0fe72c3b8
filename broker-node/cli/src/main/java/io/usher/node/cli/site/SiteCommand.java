package io.usher.node.cli.site;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.SiteTable;
import io.usher.node.cli.schema.SettingOptions;
import io.usher.node.cli.security.SiteCertificateCommand;
import io.usher.node.cli.siteconfig.SiteConfigCommand;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.GetSiteResponse;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateSiteResponse;
import io.usher.proto.v1.UserDomains;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verbs for the site itself. */
@Command(
        name = "site",
        mixinStandardHelpOptions = true,
        description = "Manage the site: its creation, site-wide settings, upgrade and recovery.")
@Subcommands({
    SiteCommand.Get.class,
    SiteCommand.Update.class,
    SiteConfigCommand.class,
    SharedAddressCommands.Set.class,
    SharedAddressCommands.Remove.class,
    SiteCertificateCommand.class,
    SiteUpgradeCommand.class,
    SettingsCommand.Export.class,
    SettingsCommand.Copy.class
})
public final class SiteCommand extends CommandGroup {

    /** Shows the site. */
    @Command(name = "get", description = "Show the settings of the site.", footer = "  usher site get")
    static final class Get extends ReadCommand {
        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            GetSiteResponse response = broker.call(
                    SiteServiceGrpc.getGetSiteMethod(),
                    GetSiteRequest.newBuilder().setConsistency(consistency()).build());
            printer.one(response, response.getSite(), SiteTable.view());
            return ExitCode.DONE;
        }
    }

    /** Changes the site. */
    @Command(
            name = "update",
            description = "Change settings of the site. Only the given options change.",
            footer = {
                "  usher site update --display-name 'Head office'",
                "  usher site update --host-lease 10s --lost-after 15s",
                "  usher site update --user-domains keep --domain-alias CORP=corp.example"
            })
    static final class Update extends ChangeCommand {
        @Mixin
        private final SettingOptions settings = new SettingOptions(Site.getDescriptor());

        @Mixin
        private PartialUpdate update;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Site.Builder site = Site.newBuilder().setName("site");
            Fields fields = settings.fill(site);
            if (site.getUserDomains() == UserDomains.USER_DOMAINS_DROP) {
                // Aliases exist only where domains are kept.
                fields.add("domain_aliases");
            }
            UpdateSiteResponse response = update.send(broker, SiteServiceGrpc.getUpdateSiteMethod(), site, fields);
            printer.one(response, response.getSite(), SiteTable.view());
            printer.summary(ChangeVerb.UPDATE, "the settings of the site");
            return ExitCode.DONE;
        }
    }
}
