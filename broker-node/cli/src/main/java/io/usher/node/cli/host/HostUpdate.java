package io.usher.node.cli.host;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.HostTable;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.UpdateHostResponse;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A change of one host. */
abstract class HostUpdate extends ChangeCommand {
    @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
    private String name;

    @Mixin
    private PartialUpdate update;

    @Override
    public final ExitCode run(BrokerClient broker, Printer printer) {
        Host.Builder host = Host.newBuilder().setName(name);
        UpdateHostResponse response = update.send(broker, HostServiceGrpc.getUpdateHostMethod(), host, fill(host));
        printer.one(response, response.getHost(), HostTable.at(now()));
        printer.summary(ChangeVerb.UPDATE, "host " + Wording.id(name));
        return ExitCode.DONE;
    }

    /** Sets what changes. */
    abstract Fields fill(Host.Builder host);
}
