package io.usher.node.cli.site;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.EndpointTable;
import io.usher.proto.v1.BrokerEndpoint;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ListEndpointsRequest;
import io.usher.proto.v1.ListEndpointsResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the addresses of the brokers. */
@Command(
        name = "endpoints",
        description = {
            "Show the addresses of the brokers that serve clients.",
            "Every identity that can request sessions can read them, so that a client learns more brokers than"
                    + " its configuration names. Agents get them automatically."
        },
        footer = {"  usher broker endpoints", "  export USHER_SERVER=$(usher broker endpoints --server-list)"})
final class BrokerEndpoints extends ReadCommand {

    @Option(
            names = "--server-list",
            description = "Print one line for USHER_SERVER: the main address of each broker, then the alternate ones.")
    private boolean serverList;

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        ListEndpointsResponse response = broker.call(
                BrokerServiceGrpc.getListEndpointsMethod(),
                ListEndpointsRequest.newBuilder().setConsistency(consistency()).build());
        if (serverList) {
            printer.line(serverList(response.getEndpointsList()));
        } else {
            printer.list(response, response.getEndpointsList(), EndpointTable.view());
        }
        return ExitCode.DONE;
    }

    private static String serverList(List<BrokerEndpoint> endpoints) {
        Stream<String> apiAddresses = endpoints.stream().map(BrokerEndpoint::getApiAddress);
        Stream<String> others = endpoints.stream().flatMap(endpoint -> endpoint.getAlternateAddressesList().stream());
        return Stream.concat(apiAddresses, others).distinct().collect(Collectors.joining(","));
    }
}
