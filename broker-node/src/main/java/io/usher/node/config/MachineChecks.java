package io.usher.node.config;

import io.usher.node.config.option.Complaints;
import io.usher.node.config.option.ConfigurationException;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.Settings;
import io.usher.node.files.SecretFile;
import io.usher.node.files.WebhookFile;
import io.usher.node.tls.CertificateEnds;
import io.usher.node.tls.ReloadedTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;

/**
 * Checks that need the machine that the configuration is for: whether its certificates, addresses and programs can be
 * used. A start finds the same mistakes, but one at a time.
 */
public final class MachineChecks {

    private final Settings settings;
    private final Complaints complaints;
    private final Instant now;

    private MachineChecks(Settings settings, Complaints complaints, Instant now) {
        this.settings = settings;
        this.complaints = complaints;
        this.now = now;
    }

    /**
     * Checks configurations that have been read.
     *
     * @throws ConfigurationException if one is invalid; the exception lists every mistake
     */
    public static void require(Configuration<?> configuration, List<Settings> all, Instant now) {
        Complaints complaints = new Complaints();
        for (Settings settings : all) {
            MachineChecks checks = new MachineChecks(settings, complaints, now);
            if (configuration instanceof ServerConfiguration) {
                checks.server();
            } else if (configuration instanceof AgentConfiguration) {
                checks.agent();
            } else {
                checks.gateway();
            }
        }
        complaints.throwIfAny(configuration.command());
    }

    private void server() {
        certificate(ServerOptions.API_CERTIFICATE, ServerOptions.API_KEY);
        certificate(ServerOptions.PEER_CERTIFICATE, ServerOptions.PEER_KEY);
        List.of(ServerOptions.API_CLIENT_CA, ServerOptions.PEER_CA, OidcOptions.CA)
                .forEach(this::authorities);
        List.of(ServerOptions.API_LISTEN, ServerOptions.MONITORING_LISTEN, ServerOptions.HTTP_LISTEN)
                .forEach(this::address);
        if (settings.isGiven(ServerOptions.PEERS)) {
            ServerConfiguration.self(settings).ifPresent(self -> address(ServerOptions.PEERS, self.raft()));
        }
        program(ServerOptions.NOTIFICATIONS_SCRIPT);
        settings.find(ServerOptions.NOTIFICATIONS_WEBHOOK).ifPresent(this::webhook);
    }

    private void agent() {
        certificate(AgentOptions.TLS.certificate(), AgentOptions.TLS.key());
        authorities(AgentOptions.TLS.authorities());
        address(AgentOptions.DOOR_LISTEN);
        program(AgentOptions.HOST_REBOOT);
        program(AgentOptions.COUNTERS_PROGRAM);
        if (settings.get(AgentOptions.SOURCE) == AgentOptions.SourceKind.COMMAND) {
            List.of(
                            AgentOptions.COMMANDS_LIST,
                            AgentOptions.COMMANDS_END,
                            AgentOptions.COMMANDS_DISCONNECT,
                            AgentOptions.COMMANDS_RESET,
                            AgentOptions.COMMANDS_MESSAGE)
                    .forEach(this::program);
        }
    }

    private void gateway() {
        certificate(GatewayOptions.TLS.certificate(), GatewayOptions.TLS.key());
        authorities(GatewayOptions.TLS.authorities());
        settings.find(GatewayOptions.PORTS)
                .orElse(List.of())
                .forEach(port -> address(GatewayOptions.PORTS, port.listen()));
        address(PortalOptions.LISTEN);
        certificate(PortalOptions.CERTIFICATE, PortalOptions.KEY);
        List.of(PortalOptions.DIRECTORY_CA, PortalOptions.ISSUER_CA).forEach(this::authorities);
        for (Option<Path> secret : List.of(PortalOptions.SEARCH_PASSWORD, PortalOptions.CLIENT_SECRET)) {
            settings.find(secret).ifPresent(file -> usable(secret, () -> SecretFile.read(file)));
        }
    }

    private void certificate(Option<Path> certificate, Option<Path> key) {
        if (settings.isGiven(certificate)) {
            usable(certificate, () -> {
                ReloadedTls.requireUsable(settings.get(certificate), settings.get(key));
                CertificateEnds.requireValid(settings.get(certificate), now);
            });
        }
    }

    private void authorities(Option<Path> option) {
        if (settings.isGiven(option)) {
            usable(option, () -> CertificateEnds.requireValid(settings.get(option), now));
        }
    }

    /** Uses something that may turn out not to be usable. */
    private interface Use {
        void run() throws IOException, GeneralSecurityException;
    }

    private void usable(Option<?> option, Use use) {
        try {
            use.run();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            complaints.add(settings.place(option), option.key() + ": " + e.getMessage());
        }
    }

    private void address(Option<Address> option) {
        settings.find(option).ifPresent(address -> address(option, address));
    }

    /** Binds any free port of the address, since a running broker may hold the configured one. */
    private void address(Option<?> option, Address address) {
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(address.host(), 0));
        } catch (IOException e) {
            complaints.add(settings.place(option), option.key(), "an address of this machine", "'" + address + "'");
        }
    }

    private void program(Option<List<String>> option) {
        settings.find(option)
                .flatMap(command -> Programs.problem(command.get(0)))
                .ifPresent(problem -> complaints.add(settings.place(option), option.key() + ": " + problem));
    }

    private void webhook(Path file) {
        usable(ServerOptions.NOTIFICATIONS_WEBHOOK, () -> {
            if (!WebhookFile.read(file).isSafe()) {
                throw new IOException("the webhook is beyond loopback, which needs https");
            }
        });
    }
}
