package io.usher.node.config.option;

import io.usher.node.config.Address;
import io.usher.node.tls.CertificateExpiry;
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
    private final ConfigErrors complaints;
    private final Instant now;

    private MachineChecks(Settings settings, ConfigErrors complaints, Instant now) {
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
        ConfigErrors complaints = new ConfigErrors();
        for (Settings settings : all) {
            configuration.checkMachine(settings, new MachineChecks(settings, complaints, now));
        }
        complaints.throwIfAny(configuration.command());
    }

    /** Checks that a certificate is valid now and matches its key, if the certificate is set. */
    public void certificate(Option<Path> certificate, Option<Path> key) {
        if (settings.isGiven(certificate)) {
            usable(certificate, () -> {
                ReloadedTls.requireUsable(settings.get(certificate), settings.get(key));
                CertificateExpiry.requireValid(settings.get(certificate), now);
            });
        }
    }

    /** Checks that CA certificates are valid now, if the option is set. */
    public void authorities(Option<Path> option) {
        if (settings.isGiven(option)) {
            usable(option, () -> CertificateExpiry.requireValid(settings.get(option), now));
        }
    }

    /** Uses something that may turn out not to be usable. */
    public interface Use {
        void run() throws IOException, GeneralSecurityException;
    }

    /** Reports a failure of {@code use} as a mistake in the option. */
    public void usable(Option<?> option, Use use) {
        try {
            use.run();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            complaints.add(settings.place(option), option.key() + ": " + e.getMessage());
        }
    }

    /** Checks that an address belongs to this machine, if the option has one. */
    public void address(Option<Address> option) {
        settings.find(option).ifPresent(address -> address(option, address));
    }

    /** Binds any free port of the address, since a running broker may hold the configured one. */
    public void address(Option<?> option, Address address) {
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(address.host(), 0));
        } catch (IOException e) {
            complaints.add(settings.place(option), option.key(), "an address of this machine", "'" + address + "'");
        }
    }

    /** Checks that a program can be started, if the option names one. */
    public void program(Option<List<String>> option) {
        settings.find(option)
                .flatMap(command -> Programs.problem(command.get(0)))
                .ifPresent(problem -> complaints.add(settings.place(option), option.key() + ": " + problem));
    }
}
