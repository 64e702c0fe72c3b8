package io.usher.node.agent.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class XrdpPortsTest extends SampleProc {
    private static final String XRDP = "0100007F:0D3E";
    private static final List<SocketAddress> SESMAN =
            List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 3350));

    @ParameterizedTest
    @ValueSource(longs = {0, 108, 1005})
    void systemAccountsMayListenWhateverUsersBindBesideThem(long uid) throws IOException {
        XrdpPorts ports = ports(listener(XRDP, uid), listener("0".repeat(32) + ":0D3E", USER), connection(0, 0));
        assertThatCode(() -> ports.verify(from(40_001))).doesNotThrowAnyException();
    }

    @Test
    void aUserIsRefusedBeforeAndAfterAccepting() throws IOException {
        assertRefused(
                ports(listener("00000000:0D3E", USER), connection(0, 0)),
                "port 3390 belongs to the user with uid 61001");
        assertRefused(ports(listener(XRDP, 0), connection(USER, 7)), "uid 61001");
        assertRefused(ports(connection(0, 0)), "no process has port 3390");
    }

    @Test
    void aUserAtTheSessionManagersPortMattersOnlyWhileThatIsStopped() throws IOException {
        assertThat(ports(listener("0100007F:0D16", 0)).sesmanAddresses()).isEqualTo(SESMAN);
        XrdpPorts ports = ports(connection(0, 7), listener("0100007F:0D16", USER));
        assertThat(ports.sesmanAddresses()).isEmpty();
        ports.verify(from(40_001));
        remove(17);
        assertRefused(ports, "port 3350");
    }

    private static void assertRefused(XrdpPorts ports, String why) {
        assertThatThrownBy(() -> ports.verify(from(40_001))).hasMessageContaining(why);
    }

    private static String listener(String address, long uid) {
        return "0: " + address + " 00000000:0000 0A 0:0 0:0 0 " + uid + " 0 5 1";
    }

    private static String connection(long uid, long inode) {
        return "1: " + XRDP + " 0100007F:9C41 01 0:0 0:0 0 " + uid + " 0 " + inode + " 1";
    }

    private XrdpPorts ports(String... sockets) throws IOException {
        Files.write(proc.resolve("net/tcp"), List.of(sockets));
        Files.writeString(proc.resolve("passwd"), "rdp:x:108:1:::\nxrdp:x:1005:1:::\nbob:x:61001:1:::\n");
        return new XrdpPorts(proc, new SystemAccounts(proc, proc), () -> SESMAN);
    }
}
