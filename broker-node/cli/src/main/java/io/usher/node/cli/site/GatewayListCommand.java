package io.usher.node.cli.site;

import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Gateway;
import io.usher.proto.v1.GatewayCertificate;
import io.usher.proto.v1.GatewayServiceGrpc;
import io.usher.proto.v1.ListGatewaysRequest;
import io.usher.proto.v1.ListGatewaysResponse;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;

/** Shows the gateways of the site. */
@Command(
        name = "list",
        description = "Show the gateways of the site, whether they are up, and when their first certificate expires.",
        footer = "  usher gateway list")
public final class GatewayListCommand extends ReadCommand {

    private static final TableLayout<Gateway> TABLE = new TableLayout<>(
            Gateway::getName,
            List.of(
                    Column.of("NAME", gateway -> Wording.id(gateway.getName())),
                    Column.of("STATE", gateway -> Wording.state(gateway.getState())),
                    Column.of("SINCE", gateway -> Wording.time(gateway.getStateTime())),
                    Column.of("VERSION", Gateway::getVersion),
                    Column.of("CERTIFICATE-EXPIRES", GatewayListCommand::firstExpiry),
                    Column.wide("PORTAL", Gateway::getPortalAddress),
                    Column.wide("RDP", gateway -> String.join(",", gateway.getRdpAddressesList()))));

    private static String firstExpiry(Gateway gateway) {
        return gateway.getCertificatesList().stream()
                .min(Comparator.comparing(GatewayCertificate::getExpireTime, Timestamps.comparator()))
                .map(first -> Wording.time(first.getExpireTime()) + " (" + Wording.word(first.getKind()) + ")")
                .orElse("");
    }

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        ListGatewaysResponse response = broker.call(
                GatewayServiceGrpc.getListGatewaysMethod(),
                ListGatewaysRequest.newBuilder().setConsistency(consistency()).build());
        printer.list(response, response.getGatewaysList(), TABLE);
        return ExitCode.DONE;
    }
}
