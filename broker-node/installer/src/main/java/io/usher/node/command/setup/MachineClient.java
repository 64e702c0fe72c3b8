package io.usher.node.command.setup;

import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.client.CallSettings;
import io.usher.node.cli.option.BrokerChannels;
import io.usher.node.config.Address;
import io.usher.node.config.ClientTls;
import io.usher.node.wire.KnownBrokersFile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Calls the site with the certificate of this machine's agent or gateway. */
public final class MachineClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private MachineClient() {}

    /**
     * Connects with the machine's own certificate.
     *
     * @param configured only the brokers that the site had when the machine joined
     */
    public static BrokerClient connect(Optional<ClientTls> tls, List<Address> configured, KnownBrokersFile learned) {
        BrokerChannels channels = tls.map(files -> BrokerChannels.secure(
                        Optional.of(files.authorities()),
                        Optional.of(files.files().certificate()),
                        Optional.of(files.files().key())))
                .orElseGet(BrokerChannels::plain);
        List<Address> brokers = Stream.concat(configured.stream(), learned.addresses().stream())
                .distinct()
                .toList();
        return new BrokerClient(channels, new CallSettings(brokers, TIMEOUT, Optional.empty(), PAUSE));
    }
}
