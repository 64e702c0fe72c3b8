package io.usher.node.cli.security;

import com.google.protobuf.Message;
import io.usher.node.cli.option.ClientCommand;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The confirmation of a revocation that locks everyone out. */
public final class LockoutOption {

    @Option(
            names = "--allow-lockout",
            description = "Proceed even if no portal, gateway, agent or administrator is left.")
    private boolean isAllowed;

    /**
     * Returns the request with the answer. With --yes alone the site decides, so that released scripts keep working.
     */
    @SuppressWarnings("unchecked") // A message's builder builds the same type.
    public <Q extends Message> Q addTo(Q request, ClientCommand command) {
        ParseResult given = command.spec().commandLine().getParseResult();
        if (!isAllowed && (given.hasMatchedOption("--yes") || given.hasMatchedOption("--dry-run"))) {
            return request;
        }
        return (Q) request.toBuilder()
                .setField(request.getDescriptorForType().findFieldByName("allow_lockout"), isAllowed)
                .build();
    }

    /** Prints the warnings of a response. */
    public static void warn(ClientCommand command, List<String> warnings) {
        warnings.forEach(warning -> command.printNote("warning: " + warning));
    }
}
