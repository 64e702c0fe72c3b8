package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionThrottleTest {

    @Test
    void aSlowHostDelaysOnlyItsOwnUsers() {
        SocketAddress slow = InetSocketAddress.createUnresolved("slow", 3389);
        ConnectionThrottle throttle = new ConnectionThrottle(1);
        List<String> started = new ArrayList<>();

        throttle.enter(slow, () -> started.add("alice"));
        throttle.enter(slow, () -> started.add("bob"));
        throttle.enter(InetSocketAddress.createUnresolved("other", 3389), () -> started.add("carol"));
        throttle.started(slow);

        assertThat(started).containsExactly("alice", "carol", "bob");
    }
}
