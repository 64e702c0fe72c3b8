package io.usher.node.config.option;

import io.usher.node.config.ClientTls;
import io.usher.node.config.TlsFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The TLS options of a program that calls brokers.
 *
 * @param directory stands for the other three
 * @param certificate certificate chain of the program
 * @param key that of the certificate
 * @param authorities CAs that sign the certificates of brokers
 */
public record ClientTlsOptions(
        Option<Path> directory, Option<Path> certificate, Option<Path> key, Option<Path> authorities) {

    /**
     * Declares them.
     *
     * @param program what the program is called, as in names of files
     * @param purpose of the certificate
     */
    public static ClientTlsOptions of(String program, String... purpose) {
        return new ClientTlsOptions(
                Option.optional(
                        "tls.directory",
                        OptionTypes.DIRECTORY,
                        "/var/lib/usher-" + program,
                        "Directory of the certificate that the site's built-in CA issues and Usher renews, created",
                        "when this machine joined the site. Use it instead of tls.certificate, tls.key and tls.ca;",
                        "the " + program + " must be able to write there."),
                Option.optional("tls.certificate", OptionTypes.FILE, "/etc/usher/" + program + ".crt", purpose),
                Option.optional(
                        "tls.key",
                        OptionTypes.FILE,
                        "/etc/usher/" + program + ".key",
                        "Private key for tls.certificate, PEM (PKCS #8, PKCS #1 or SEC 1), unencrypted."),
                Option.optional(
                        "tls.ca",
                        OptionTypes.FILE,
                        "/etc/usher/ca.crt",
                        "CA certificates for verifying the brokers, PEM."));
    }

    /** The single files, the certificate first. */
    public List<Option<Path>> all() {
        return List.of(certificate, key, authorities);
    }

    /** Their values; empty where brokers are reached without TLS. Either all are given or none. */
    public Optional<ClientTls> in(Settings settings) {
        return settings.find(certificate)
                .map(chain -> new ClientTls(
                        new TlsFiles(chain, settings.get(key)),
                        settings.get(authorities),
                        settings.isGiven(directory)));
    }
}
