package io.usher.node.command.local;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.RevocationList;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Revokes certificates of the private CA. */
@Command(
        name = "revoke",
        description = {
            "Revoke certificates, for example after their keys were stolen. This cannot be undone.",
            "The CA keeps a certificate revocation list (CRL). It takes effect only after you append it to the CA"
                    + " files that brokers trust; the command prints which."
        },
        footer = {
            "  usher pki revoke pki/alice",
            "  usher pki revoke pki/issued/alice      # every certificate of alice"
        })
final class PkiRevokeCommand extends PkiCommand.Verb {

    @Parameters(
            paramLabel = "PATH",
            description = "A certificate, or a directory with certificates, such as one from 'usher pki issue'."
                    + " Their keys are not needed.")
    private Path from = Path.of("");

    @Override
    void run(PrintWriter out) throws IOException {
        RevocationList callers = RevocationList.of(directory(), PkiCommand.AUTHORITY);
        RevocationList brokers = RevocationList.of(directory(), PkiCommand.BROKERS);
        if (!Files.exists(from)) {
            throw nothing(from + " does not exist");
        }
        List<X509Certificate> found = PemFiles.readCertificates(from);
        if (found.stream().noneMatch(certificate -> callers.covers(certificate) || brokers.covers(certificate))) {
            throw nothing("the CA in " + directory() + " issued no certificate in " + from);
        }
        revoke(
                callers,
                found,
                "api-tls.client-ca on each broker; if a broker is revoked, also to tls.ca on each agent and"
                        + " gateway, and to the files that users pass to --ca",
                out);
        revoke(brokers, found, "peer-tls.ca on each broker", out);
    }

    private void revoke(RevocationList list, List<X509Certificate> found, String readers, PrintWriter out)
            throws IOException {
        List<X509Certificate> own = found.stream().filter(list::covers).toList();
        if (!own.isEmpty()) {
            list.add(own, now());
            own.forEach(certificate -> out.println("revoked " + certificate.getSubjectX500Principal()));
            out.println("append " + list.file() + " to the file of " + readers);
        }
    }

    private static CommandFailedException nothing(String why) {
        return new CommandFailedException(
                ExitCode.NOT_FOUND,
                "nothing was revoked",
                why,
                "specify a certificate, or a directory with certificates, such as one from 'usher pki issue'");
    }
}
