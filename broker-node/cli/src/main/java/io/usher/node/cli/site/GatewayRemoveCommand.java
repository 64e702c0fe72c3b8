package io.usher.node.cli.site;

import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.verb.DeleteCommand;
import io.usher.proto.v1.GatewayServiceGrpc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Removes a gateway from the site. */
@Command(
        name = "remove",
        description = {
            "Remove a gateway that is down or stopped, and revoke its certificate. It needs a token to join again.",
            "If the certificate is from another CA, revoke it there."
        },
        footer = "  usher gateway remove gw2 --yes")
public final class GatewayRemoveCommand extends DeleteCommand {

    @Parameters(
            paramLabel = "GATEWAY",
            converter = NameConverter.Gateway.class,
            description = "The gateway, as 'usher gateway list' shows it.")
    private String name;

    @Override
    protected Deletion deletion() {
        return new Deletion(
                GatewayServiceGrpc.getRemoveGatewayMethod(),
                name,
                "Remove gateway " + Wording.id(name) + " from the site?",
                ChangeVerb.REMOVE,
                "gateway");
    }
}
