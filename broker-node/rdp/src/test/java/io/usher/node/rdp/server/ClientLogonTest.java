package io.usher.node.rdp.server;

import static io.usher.node.rdp.server.ClientPackets.clientInfo;
import static io.usher.node.rdp.server.ClientPackets.connectInitial;
import static io.usher.node.rdp.server.ClientPackets.join;
import static io.usher.node.rdp.server.ClientPackets.logon;
import static io.usher.node.rdp.server.ClientPackets.ping;
import static io.usher.node.rdp.server.ClientPackets.stream;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class ClientLogonTest {

    @Test
    void readsTheNameThePasswordAndTheKeyboard() throws IOException {
        ClientLogon logon = read(logon("jürgen", "gehëim\0"));

        assertThat(logon.info().user()).isEqualTo("jürgen");
        assertThat(logon.info().password()).isEqualTo("gehëim");
        assertThat(logon.settings().keyboardLayout()).isEqualTo(0x407);
        assertThat(logon.toString()).doesNotContain("gehëim");
    }

    @Test
    void theDesktopGetsTheClientInfoWithoutItsTextsAndAnAnswerToItsPing() throws IOException {
        var toDesktop = new ByteArrayOutputStream();
        PacketStream desktop = stream(desktopWithUser(ClientPackets.USER), toDesktop);

        byte[] forClient = DesktopLogon.repeat(read(logon("alice", "secret")), desktop);

        assertThat(toDesktop.toByteArray()).endsWith(join(clientInfo("", "", "", "", ""), ClientPackets.pong()));
        assertThat(forClient).isEqualTo(ClientPackets.DEMAND_ACTIVE);
    }

    @Test
    void aDesktopThatNumbersItsChannelsDifferentlyIsNotJoined() throws IOException {
        ClientLogon logon = read(logon("alice", "secret"));
        PacketStream desktop = stream(desktopWithUser(ClientPackets.USER + 1), OutputStream.nullOutputStream());

        assertThatThrownBy(() -> DesktopLogon.repeat(logon, desktop)).hasMessageContaining("numbers its channels");
    }

    @Test
    void aTextThatIsLongerThanItsPacketIsANamedError() {
        byte[] info = clientInfo("", "alice", "secret", "", "");
        info[32] = 0x7f;

        assertThatThrownBy(() -> read(join(connectInitial(), info)))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("expected a packet that matches its lengths");
    }

    @Test
    void aClientCannotJoinChannelsForEver() {
        byte[] joins = join(Collections.nCopies(100, Mcs.join(ClientPackets.USER, Mcs.IO_CHANNEL))
                .toArray(byte[][]::new));

        assertThatThrownBy(() -> read(join(connectInitial(), joins))).hasMessageContaining("and then logs on");
    }

    private static ClientLogon read(byte[] input) throws IOException {
        return ClientLogon.read(stream(input, OutputStream.nullOutputStream()), 1);
    }

    private static byte[] desktopWithUser(int user) {
        byte[] any = Mcs.joined(user, Mcs.IO_CHANNEL);
        byte[] licence = Mcs.ofServer(Mcs.IO_CHANNEL, Mcs.hex("80000000"));
        return join(any, Mcs.userAttached(user), any, any, any, any, any, ping(), licence, ClientPackets.DEMAND_ACTIVE);
    }
}
