package io.usher.node.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.host.HostCheck.Finding;
import io.usher.node.cli.host.HostCheck.Step;
import io.usher.node.config.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostCheckTest {

    private static final int REQUEST_BYTES = 19;

    @Test
    void aClosedPortFailsAtTcp() throws IOException {
        ServerSocket closed = listen();
        closed.close();

        assertFailure(check(closed), Step.TCP, "refused");
    }

    @ParameterizedTest
    @CsvSource({
        "'',                                     NEGOTIATION, closed the connection",
        "5353482d322e300d0a,                     NEGOTIATION, not RDP",
        "030000130ed000000000000300080002000000, NEGOTIATION, neither TLS nor NLA",
        "0300000b06d00000000000,                 NEGOTIATION, neither TLS nor NLA",
        "030000130ed000000000000200080002000000, TLS,         terminated the handshake",
        "030000130ed00000000000020008000200000015030100020246, TLS, only TLS 1.0 or 1.1"
    })
    void theStepThatFailsIsNamed(String answer, Step step, String detail) throws IOException {
        try (ServerSocket server = listen()) {
            CompletableFuture<List<Finding>> findings = CompletableFuture.supplyAsync(() -> check(server));
            try (Socket host = server.accept()) {
                host.getInputStream().skipNBytes(REQUEST_BYTES);
                host.getOutputStream().write(HexFormat.of().parseHex(answer));
                host.shutdownOutput();

                assertFailure(findings.join(), step, detail);
            }
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static List<Finding> check(ServerSocket server) {
        return new HostCheck(new Address("127.0.0.1", server.getLocalPort()), Optional.empty(), Optional.empty()).run();
    }

    private static void assertFailure(List<Finding> findings, Step step, String detail) {
        assertThat(findings).extracting(Finding::step).containsExactlyElementsOf(EnumSet.range(Step.DNS, step));
        assertThat(findings)
                .filteredOn(finding -> finding.advice().isPresent())
                .singleElement()
                .satisfies(failed -> {
                    assertThat(failed.step()).isEqualTo(step);
                    assertThat(failed.detail()).contains(detail);
                });
    }
}
