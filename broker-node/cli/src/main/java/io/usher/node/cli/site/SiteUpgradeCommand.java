package io.usher.node.cli.site;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.LevelTable;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpgradeSiteRequest;
import io.usher.proto.v1.UpgradeSiteResponse;
import io.usher.proto.v1.UpgradeSiteResponse.BrokerLevel;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Finishes an upgrade that waits for gateways or hosts. */
@Command(
        name = "upgrade",
        description = {
            "Finish an upgrade now, without waiting for gateways and hosts.",
            "An upgrade finishes by itself when all brokers and all connected gateways and hosts run the new version."
                    + " This command needs only the brokers. The primary saves a backup first; afterwards no broker can"
                    + " return to the previous version.",
            "--dry-run shows the level that every broker supports; exit code 4 means not yet."
        },
        footer = {"  usher site upgrade --dry-run", "  usher site upgrade"})
final class SiteUpgradeCommand extends DestructiveCommand {
    @Option(
            names = "--level",
            paramLabel = "N",
            description =
                    "Feature level to raise the site to. Default: the highest that the contacted broker supports.")
    private Optional<Integer> level = Optional.empty();

    @Override
    public String question() {
        return "Raise the feature level of the site, so that no broker can return to the previous version?";
    }

    @Override
    public ExitCode change(BrokerClient broker, Printer printer) {
        UpgradeSiteResponse response = broker.call(
                SiteServiceGrpc.getUpgradeSiteMethod(),
                UpgradeSiteRequest.newBuilder()
                        .setFeatureLevel(level.orElse(0))
                        .setValidateOnly(isDryRun())
                        .build());
        if (isDryRun()) {
            return printDryRun(response, printer);
        }
        if (printer.isForNames()) {
            printer.name(response.getSite().getName());
        } else {
            printer.list(response, response.getBrokersList(), LevelTable.view());
        }
        printer.summary(
                ChangeVerb.SET,
                "the feature level of the site to " + response.getSite().getFeatureLevel());
        return ExitCode.DONE;
    }

    private static ExitCode printDryRun(UpgradeSiteResponse response, Printer printer) {
        int present = response.getSite().getFeatureLevel();
        int wanted = response.getFeatureLevel();
        boolean isHeldBack = response.getBrokersList().stream().anyMatch(BrokerLevel::getHoldsBack);
        printer.list(response, response.getBrokersList(), LevelTable.view());
        if (printer.isForPeople()) {
            printer.line(
                    present >= wanted
                            ? "the site is at feature level " + present
                            : "the site is at feature level " + present
                                    + (isHeldBack ? " and cannot be raised to " : " and could be raised to ") + wanted
                                    + (isHeldBack ? " yet" : ""));
        }
        return isHeldBack && present < wanted ? ExitCode.CONFLICT : ExitCode.DONE;
    }
}
