package io.usher.node.gateway.portal.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostWatchTest {

    @ParameterizedTest
    @CsvSource({
        "9 ultimatum,                                 REFUSED windows_logon_denied",
        "active logon-error 9,                        REFUSED windows_logon_denied",
        "unlicensed,                                  REFUSED host_licensing",
        "0x10a,                                       REFUSED host_licensing",
        "licensed redirect,                           REFUSED host_redirected",
        "licensed 0x400,                              REFUSED host_redirected",
        "licensed ultimatum,                          REFUSED host_needs_client",
        "licensed demand 0x10ea,                      REFUSED host_needs_client",
        "licensed demand ultimatum,                   REFUSED host_refused",
        "licensed 6,                                  REFUSED host_error",
        "active logon picture pointer clipboard 0 12, LOGGED_OFF ended",
        "active logon demand 2,                       LOGGED_OFF ending",
        "active logon 11 12,                          DISCONNECTED disconnected",
        "active logon 0x101,                          DISCONNECTED host_licensing",
        "active 0x18,                                 DISCONNECTED host_error",
        "active 12 ultimatum,                         nothing",
        "active logon-error 12,                       nothing",
        "active logon ultimatum,                      nothing",
        "active logon garbage 12,                     nothing"
    })
    void findsTheReasonWhereverTheStreamIsCut(String script, String expected) {
        Buffer stream = HostBytes.of(script);
        for (int size = 1; size <= stream.length(); size++) {
            assertThat(inPieces(stream, size)
                            .map(ending -> ending.kind() + " " + ending.reason().code())
                            .orElse("nothing"))
                    .as("in pieces of %d bytes", size)
                    .isEqualTo(expected);
        }
    }

    static Optional<HostEnding> inPieces(Buffer stream, int size) {
        HostWatch watch = new HostWatch();
        Optional<HostEnding> ending = Optional.empty();
        for (int at = 0; at < stream.length(); at += size) {
            ending = watch.read(stream.slice(at, Math.min(at + size, stream.length())));
        }
        return ending;
    }
}
