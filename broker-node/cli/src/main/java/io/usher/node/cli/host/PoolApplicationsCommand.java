package io.usher.node.cli.host;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.ApplicationServiceGrpc;
import io.usher.proto.v1.HostSample;
import io.usher.proto.v1.InstalledApplication;
import io.usher.proto.v1.ListInstalledApplicationsRequest;
import io.usher.proto.v1.ListInstalledApplicationsResponse;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists what can be published from a pool. */
@Command(
        name = "applications",
        description = "List the applications that are installed on the hosts of a pool.",
        footer = {"  usher pool applications office", "  usher pool applications office -o wide"})
final class PoolApplicationsCommand extends ClientCommand {

    private static final TableLayout<InstalledApplication> APPLICATIONS = new TableLayout<>(
            InstalledApplication::getId,
            List.of(
                    Column.of("ID", InstalledApplication::getId),
                    Column.of("NAME", InstalledApplication::getDisplayName),
                    Column.of("MISSING-ON", application -> hosts(application.getMissingHosts())),
                    Column.wide("ICON", application -> application.getIconHost().isEmpty() ? "no" : "yes"),
                    Column.wide("COMMAND", InstalledApplication::getCommandLine)));

    @Parameters(paramLabel = "POOL", converter = NameConverter.Pool.class, description = "The pool.")
    private String pool;

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        ListInstalledApplicationsResponse response = broker.call(
                ApplicationServiceGrpc.getListInstalledApplicationsMethod(),
                ListInstalledApplicationsRequest.newBuilder().setPool(pool).build());
        printer.list(response, response.getApplicationsList(), APPLICATIONS);
        response.getWarningsList().forEach(warning -> printNote("warning: " + warning));
        return ExitCode.DONE;
    }

    private static String hosts(HostSample sample) {
        int more = sample.getCount() - sample.getHostsCount();
        return sample.getHostsList().stream().map(Wording::id).collect(Collectors.joining(","))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
