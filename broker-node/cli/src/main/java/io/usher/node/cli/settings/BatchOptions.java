package io.usher.node.cli.settings;

import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.security.LockoutOption;
import io.usher.node.cli.siteconfig.SectionTests;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.ChangeSettingsResponse;
import io.usher.proto.v1.SettingsServiceGrpc;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;

/** The options of the commands that send a batch of settings. */
public final class BatchOptions {
    @Mixin
    private LockoutOption lockout;

    @Mixin
    private SectionTests tests;

    /** Returns what sends a batch, after the test of any configuration in it. */
    public Consumer<ChangeSettingsRequest> sender(ClientCommand command, BrokerClient broker, Printer printer) {
        return batch -> {
            ChangeSettingsRequest request = lockout.addTo(batch, command);
            tests.requirePassed(command, broker, printer, request);
            ChangeSettingsResponse response = broker.call(SettingsServiceGrpc.getChangeSettingsMethod(), request);
            LockoutOption.warn(command, response.getWarningsList());
        };
    }
}
