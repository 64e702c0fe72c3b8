package io.usher.node.cli.security;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.cli.Terminal;
import io.usher.node.files.SecretFile;
import io.usher.node.tls.SuppliedCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The files of a certificate for the portal. */
public final class CertificateOptions {
    @Parameters(index = "0", paramLabel = "CERTIFICATE", description = "The certificate and its chain, or a PFX file.")
    private Path certificate = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "KEY",
            description = "File with the unencrypted private key. Default: the certificate's file.")
    private Optional<Path> key = Optional.empty();

    @Option(
            names = "--chain",
            paramLabel = "FILE",
            description = "A further file with certificates of issuers. Can be repeated.")
    private List<Path> chain = new ArrayList<>();

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "File with the password of a PFX file. Default: ask at the terminal.")
    private Optional<Path> passwordFile = Optional.empty();

    /** Reads and checks the files, or fails the command. */
    public SuppliedCertificate read(Terminal terminal, Instant now) {
        try {
            return SuppliedCertificate.read(
                    Stream.concat(Stream.of(certificate), chain.stream()).toList(),
                    key.orElse(certificate),
                    () -> passwordFile.map(CertificateOptions::password).orElseGet(() -> ask(terminal)),
                    now);
        } catch (IOException e) {
            throw refused(FileFailureText.of(e), "check the path and run the command again");
        } catch (GeneralSecurityException e) {
            throw refused(String.valueOf(e.getMessage()), "correct this and run the command again");
        }
    }

    private static String password(Path file) {
        try {
            return SecretFile.read(file);
        } catch (IOException e) {
            throw refused(
                    FileFailureText.of(e.getCause() == null ? e : e.getCause()),
                    "give --password-file a file with the password on one line");
        }
    }

    private static String ask(Terminal terminal) {
        Optional<String> typed =
                terminal.isInteractive() ? terminal.asksForSecret("Password of the PFX file:") : Optional.empty();
        return typed.orElseThrow(
                () -> refused("the PFX file has a password", "give --password-file, or run the command at a terminal"));
    }

    private static CommandFailedException refused(String why, String advice) {
        return new CommandFailedException(ExitCode.USAGE, "the certificate was not installed", why, advice);
    }
}
