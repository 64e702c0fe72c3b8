package io.usher.node.cli.login;

import com.google.common.net.HostAndPort;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.Printer;
import io.usher.node.config.Address;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.CreateSignInResponse;
import io.usher.proto.v1.GetBrokerRequest;
import io.usher.proto.v1.GetSecuritySettingsRequest;
import io.usher.proto.v1.GetSecuritySettingsResponse;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.SiteServiceGrpc;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Signs the caller in for a browser. */
@Command(
        name = "console",
        description = {
            "Print a link that opens the console in a browser, with your identity and your roles.",
            "Keep it as secret as a password. It works once, within a minute."
        },
        footer = {"  usher console", "  usher console --url https://desktops.example.org"})
public final class ConsoleCommand extends ClientCommand {

    @Option(
            names = "--url",
            paramLabel = "URL",
            converter = PortalAddress.class,
            description =
                    "Address of a gateway's portal. Default: the portal's name, the site's address, or else port 443 of"
                            + " the broker that answers.")
    private Optional<String> url = Optional.empty();

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        String token = SignInToken.create();
        CreateSignInResponse response = broker.call(
                SignInServiceGrpc.getCreateSignInMethod(),
                CreateSignInRequest.newBuilder()
                        .setSignIn(SignIn.newBuilder().setMethod(SignIn.Method.METHOD_CALLER))
                        .setToken(token)
                        .build());
        String link = url.or(() -> portalOfSite(broker))
                        .orElseGet(() -> portalOf(broker, response.getHeader().getBroker()))
                + "/#sign-in=" + token;
        if (printer.isForPrograms()) {
            printer.message(
                    response,
                    Struct.newBuilder()
                            .putFields(
                                    "link",
                                    Value.newBuilder().setStringValue(link).build())
                            .build());
        } else {
            printer.line(link);
        }
        return ExitCode.DONE;
    }

    static Optional<String> portalOfSite(BrokerClient broker) {
        GetSecuritySettingsResponse response = broker.call(
                SiteServiceGrpc.getGetSecuritySettingsMethod(), GetSecuritySettingsRequest.getDefaultInstance());
        return Optional.of(response.getEffectivePortalUrl()).filter(url -> !url.isEmpty());
    }

    /** By the address that the broker advertises: the one that was called may be a socket or loopback. */
    private static String portalOf(BrokerClient broker, String id) {
        String address = broker.call(
                        BrokerServiceGrpc.getGetBrokerMethod(),
                        GetBrokerRequest.newBuilder().setName("brokers/" + id).build())
                .getBroker()
                .getApiAddress();
        return "https://" + HostAndPort.fromHost(Address.parse(address).host());
    }

    /** Takes a scheme, a host and a port, so that the token never travels in the clear beyond this machine. */
    static final class PortalAddress implements ITypeConverter<String> {

        private static final String EXPECTED = "expected https://HOST or https://HOST:PORT";

        @Override
        public String convert(String value) {
            URI uri;
            try {
                uri = new URI(value);
            } catch (URISyntaxException e) {
                throw new TypeConversionException(EXPECTED + ": " + e.getReason());
            }
            String origin = uri.getScheme() + "://" + uri.getRawAuthority();
            if (uri.getHost() == null || !List.of(origin, origin + "/").contains(value) || !isSafe(uri)) {
                throw new TypeConversionException(EXPECTED);
            }
            return origin;
        }

        private static boolean isSafe(URI uri) {
            return "https".equals(uri.getScheme())
                    || ("http".equals(uri.getScheme())
                            && Address.parse(uri.getHost() + ":80").isLoopback());
        }
    }
}
