package io.usher.node.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NamedUsersTest {
    private static final InetAddress OFFICE = InetAddresses.forString("192.0.2.1");

    private final List<Runnable> later = new ArrayList<>();
    private final NamedUsers users = new NamedUsers(2, later::add);

    @Test
    void countsUsersAndNotConnections() {
        assertThat(users.enter(OFFICE, "alice")).isTrue();
        assertThat(users.enter(OFFICE, "alice")).isTrue();
        assertThat(users.enter(OFFICE, "bob")).isTrue();

        assertThat(users.enter(OFFICE, "carol")).isFalse();
        assertThat(users.enter(OFFICE, "bob")).isTrue();
        assertThat(users.enter(InetAddresses.forString("192.0.2.2"), "carol")).isTrue();
    }

    @Test
    void countsAUserUntilNoSeatIsHeldAnyMore() {
        users.enter(OFFICE, "alice");
        users.enter(OFFICE, "alice");
        users.enter(OFFICE, "bob");

        users.left(OFFICE, "alice");
        assertThat(users.enter(OFFICE, "carol")).as("the seat is held").isFalse();
        later.remove(0).run();
        assertThat(users.enter(OFFICE, "carol")).as("alice is there twice").isFalse();
        users.left(OFFICE, "alice");
        later.remove(0).run();
        assertThat(users.enter(OFFICE, "carol")).isTrue();
    }

    @Test
    void leavesRoomForOthersWhenOneAddressNamesTheSameUserAgainAndAgain() {
        for (int connection = 0; connection < NamedUsers.MAX_PER_ADDRESS; connection++) {
            assertThat(users.enter(OFFICE, "alice")).isTrue();
        }

        assertThat(users.enter(OFFICE, "alice")).isFalse();
        assertThat(users.enter(InetAddresses.forString("192.0.2.2"), "alice")).isTrue();
        users.left(OFFICE, "alice");
        later.remove(0).run();
        assertThat(users.enter(OFFICE, "alice")).isTrue();
    }

    @Test
    void takesANetworkOfIpv6ForOneAddress() {
        users.enter(InetAddresses.forString("2001:db8::1"), "alice");
        users.enter(InetAddresses.forString("2001:db8::2"), "bob");

        assertThat(users.enter(InetAddresses.forString("2001:db8::3"), "carol")).isFalse();
        assertThat(users.enter(InetAddresses.forString("2001:db8:0:1::3"), "carol"))
                .isTrue();
    }
}
