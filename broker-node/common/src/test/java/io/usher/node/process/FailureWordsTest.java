package io.usher.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureWordsTest {
    @Test
    void namesNoClass() {
        assertThat(Stream.of(
                                new ConnectException().initCause(new ClosedChannelException()),
                                new ConnectException().initCause(new UnresolvedAddressException()),
                                new UncheckedIOException(new AccessDeniedException("/etc/usher")),
                                new IOException(new IOException("No space left on device")),
                                new ConnectException("Connection refused: m2/192.0.2.2:7412"))
                        .map(FailureWords::of))
                .containsExactly(
                        "no connection",
                        "the name of the server is unknown",
                        "/etc/usher: access denied",
                        "No space left on device",
                        "Connection refused at 192.0.2.2:7412");
    }
}
