package io.usher.node.cli.host;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.HostTable;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostIdentity;
import io.usher.proto.v1.HostIdentityServiceGrpc;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.HostTrust;
import io.usher.proto.v1.TrustHostRequest;
import io.usher.proto.v1.TrustHostResponse;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Accepts the new identity of an agentless host. */
@Command(
        name = "trust",
        description = {
            "Accept the new certificate of an agentless host, or that it no longer uses NLA.",
            "Shows the trusted and the presented identity, and asks. Compare the fingerprint on the host first: whoever"
                    + " has this certificate will receive users' passwords."
        },
        footer = {"  usher host trust win1", "  usher host trust win1 --yes"})
final class HostTrustCommand extends ChangeCommand {

    @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
    private String name = "";

    @Option(
            names = "--certificate",
            paramLabel = "SHA256",
            description = "Trust the certificate with this fingerprint, without a question.")
    private Optional<String> certificate = Optional.empty();

    @Option(
            names = "--nla",
            negatable = true,
            description = "With --certificate: whether the host must use NLA. Default: as before.")
    private Optional<Boolean> nla = Optional.empty();

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        if (nla.isPresent() && certificate.isEmpty()) {
            throw usage("--nla and --no-nla require --certificate");
        }
        Host host = broker.call(
                        HostServiceGrpc.getGetHostMethod(),
                        GetHostRequest.newBuilder().setName(name).build())
                .getHost();
        if (host.getAgentlessAddress().isEmpty()) {
            throw usage(name + " has an agent, which reports its certificate");
        }
        HostIdentity identity =
                certificate.isPresent() ? given(certificate.get(), host.getTrust()) : presented(host.getTrust());
        TrustHostResponse response = broker.call(
                HostIdentityServiceGrpc.getTrustHostMethod(),
                TrustHostRequest.newBuilder()
                        .setName(name)
                        .setIdentity(identity)
                        .build());
        printer.one(response, response.getHost(), HostTable.at(now()));
        printer.summary(
                ChangeVerb.UPDATE, "the trusted identity of host " + Wording.id(name) + " to " + describe(identity));
        return ExitCode.DONE;
    }

    /** Accepts the spellings of OpenSSL and PowerShell. */
    private HostIdentity given(String fingerprint, HostTrust trust) {
        String digits = fingerprint.replace(":", "").toLowerCase(Locale.ROOT);
        if (!digits.matches("[0-9a-f]{64}")) {
            throw usage("expected a SHA-256 fingerprint of 64 hexadecimal digits after --certificate");
        }
        return HostIdentity.newBuilder()
                .setCertificateSha256(digits)
                .setNla(nla.orElse(trust.getTrusted().getNla()))
                .build();
    }

    private HostIdentity presented(HostTrust trust) {
        if (!trust.hasPresented()) {
            throw usage("no gateway has seen a new identity of " + name + "; to set one, give --certificate");
        }
        describe(trust).forEach(this::printNote);
        askFirst("decides who receives users' passwords", "Trust what " + name + " presents?");
        return trust.getPresented();
    }

    /** Returns a line for the trusted identity, and one for any other that the host presents. */
    static List<String> describe(HostTrust trust) {
        String trusted = "Trusted:   " + describe(trust.getTrusted());
        return trust.hasPresented()
                ? List.of(trusted, "Presented: " + describe(trust.getPresented()))
                : List.of(trusted);
    }

    private static String describe(HostIdentity identity) {
        return identity.getCertificateSha256().isEmpty()
                ? "no certificate"
                : "SHA-256 " + identity.getCertificateSha256() + (identity.getNla() ? ", with NLA" : ", without NLA");
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec().commandLine(), message);
    }
}
