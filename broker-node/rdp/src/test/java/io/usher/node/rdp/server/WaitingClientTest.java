package io.usher.node.rdp.server;

import static io.usher.node.rdp.server.ClientPackets.CONFIRM_ACTIVE;
import static io.usher.node.rdp.server.ClientPackets.DEMAND_ACTIVE;
import static io.usher.node.rdp.server.ClientPackets.FONT_LIST;
import static io.usher.node.rdp.server.ClientPackets.KEY;
import static io.usher.node.rdp.server.ClientPackets.join;
import static io.usher.node.rdp.server.ClientPackets.stream;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitingClientTest {
    private final ByteArrayOutputStream toClient = new ByteArrayOutputStream();

    @Test
    void aClientWhoseDesktopComesInTimeIsActivatedOnce() throws IOException {
        WaitingClient client = sending(CONFIRM_ACTIVE);

        assertThat(client.activate(DEMAND_ACTIVE)).isEqualTo(CONFIRM_ACTIVE);
        client.showEmptyScreen();

        assertThat(received()).containsExactly("licence", "demand");
    }

    @Test
    void theDesktopGetsNothingThatTheClientSentAtTheEmptyScreen() throws IOException {
        byte[] second = Mcs.ofClient(ClientPackets.USER, Mcs.IO_CHANNEL, Mcs.hex("07001300ef0302"));
        WaitingClient client = sending(CONFIRM_ACTIVE, FONT_LIST, KEY, second);

        client.showEmptyScreen();

        assertThat(client.activate(DEMAND_ACTIVE)).isEqualTo(second);
        assertThat(received())
                .containsExactly("licence", "demand", "sync", "control", "control", "fonts", "deactivate", "demand");
        assertThat(toClient.toByteArray()).containsSequence(0x20, 0x03, 0x58, 0x02); // 800 by 600
    }

    /** FreeRDP 3 with several monitors waits for that. */
    @Test
    void aClientIsSynchronizedBeforeItSendsItsFonts() throws IOException {
        assertThatThrownBy(sending(CONFIRM_ACTIVE)::showEmptyScreen).isInstanceOf(EOFException.class);

        assertThat(received()).endsWith("demand", "sync", "control");
    }

    @Test
    void aRefusedClientGetsNoScreen() throws IOException {
        WaitingClient client = sending();

        client.refuse(LogonAnswer.Refusal.DENIED);
        client.showEmptyScreen();

        assertThat(received()).containsExactly("licence", "error", "farewell");
    }

    @Test
    void aRefusalAtTheEmptyScreenComesWithoutASecondLicence() throws IOException {
        WaitingClient client = sending(CONFIRM_ACTIVE, FONT_LIST);

        client.showEmptyScreen();
        client.refuse(LogonAnswer.Refusal.NO_DESKTOP);

        assertThat(received()).endsWith("fonts", "error", "farewell");
    }

    private WaitingClient sending(byte[]... packets) throws IOException {
        return new WaitingClient(stream(join(packets), toClient), ClientSettings.parse(ClientPackets.connectInitial()));
    }

    private List<String> received() throws IOException {
        PacketStream packets = stream(toClient.toByteArray(), OutputStream.nullOutputStream());
        List<String> names = new ArrayList<>();
        while (packets.hasMore()) {
            byte[] packet = packets.read();
            names.add(Mcs.is(Mcs.DATA_OF_SERVER, packet) ? name(Mcs.payload(packet)) : "farewell");
        }
        return names;
    }

    private static String name(ByteBuf pdu) {
        int type = pdu.getByte(2);
        return switch (type == 0x17 ? pdu.getByte(14) : type) {
            case 0 -> "licence";
            case 0x11 -> "demand";
            case 0x14 -> "control";
            case 0x16 -> "deactivate";
            case 0x1f -> "sync";
            case 0x28 -> "fonts";
            case 0x2f -> "error";
            default -> "unknown";
        };
    }
}
