package io.usher.node.agent.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LaunchesTest {
    @Test
    void keepsOnlyTheNewestConnectionsThatBelongToNoSession() throws IOException {
        List<HelperConnection> all = new ArrayList<>();
        try {
            for (int i = 0; i <= Launches.MAX_UNMATCHED; i++) {
                all.add(new HelperConnection(SocketChannel.open(), "user" + i, Duration.ofMillis(i)));
            }
            Launches.expire(Set.copyOf(all), Duration.ofSeconds(1));
            assertThat(all).filteredOn(connection -> !connection.isOpen()).containsExactly(all.get(0));
        } finally {
            all.forEach(HelperConnection::close);
        }
    }
}
