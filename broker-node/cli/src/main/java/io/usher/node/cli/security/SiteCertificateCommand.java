package io.usher.node.cli.security;

import com.google.protobuf.ByteString;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.node.tls.SuppliedCertificate;
import io.usher.proto.v1.InstallPortalCertificateRequest;
import io.usher.proto.v1.InstallPortalCertificateResponse;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Saves an administrator's certificate in the site's configuration. */
@Command(
        name = "install-certificate",
        description = {
            "Install your own certificate on all portals of the site.",
            "It checks the key, the chain, the name and the dates first. Gateways need no restart. Run it again after"
                    + " each renewal."
        },
        footer = {
            "  usher site install-certificate fullchain.pem privkey.pem",
            "  usher site install-certificate wildcard.pfx --name desk.example.net"
        })
public final class SiteCertificateCommand extends ChangeCommand {
    private static final TableLayout<InstallPortalCertificateResponse> TABLE = new TableLayout<>(
            installed -> installed.getDnsNames(0),
            List.of(
                    Column.of("NAMES", installed -> String.join(", ", installed.getDnsNamesList())),
                    Column.of("EXPIRES", installed -> Wording.time(installed.getExpireTime()))));

    @Mixin
    private CertificateOptions source;

    @Option(
            names = "--name",
            paramLabel = "HOST",
            description = "A DNS name that users type. Can be repeated. Default: the site's portal.names, or else"
                    + " the names in the certificate.")
    private List<String> names = List.of();

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        SuppliedCertificate supplied = source.read(surroundings().terminal(), Instant.now());
        var request = InstallPortalCertificateRequest.newBuilder().addAllDnsNames(names);
        try {
            request.addFilesBuilder()
                    .setContent(ByteString.copyFromUtf8(supplied.certificate().pem()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        InstallPortalCertificateResponse response =
                broker.call(SiteConfigServiceGrpc.getInstallPortalCertificateMethod(), request.build());
        printer.one(response, response, TABLE);
        Stream.concat(supplied.notes().stream(), response.getNotesList().stream())
                .distinct()
                .forEach(this::printNote);
        printer.summary(ChangeVerb.UPDATE, "the certificate of the portals");
        return ExitCode.DONE;
    }
}
