package io.usher.node.rdp.server;

import static io.usher.node.rdp.server.ClientPackets.HELPER;
import static io.usher.node.rdp.server.ClientPackets.KEY;
import static io.usher.node.rdp.server.ClientPackets.chunk;
import static io.usher.node.rdp.server.ClientPackets.join;
import static io.usher.node.rdp.server.ClientPackets.monitorLayout;
import static io.usher.node.rdp.server.ClientPackets.stream;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RelayTest implements Relay.Listener {
    private final ByteArrayOutputStream toClient = new ByteArrayOutputStream();
    private final ByteArrayOutputStream toDesktop = new ByteArrayOutputStream();
    private final Optional<HelperChannel> helper = Optional.of(new HelperChannel(HELPER));
    private final List<String> heard = new ArrayList<>();

    @Test
    void theDesktopGetsAllButTheHelpersChannelAndOnlyAKeyCountsAsInput() throws IOException {
        Relay relay = relay(join(KEY, chunk(HELPER, Mcs.hex("2a")), monitorLayout(1)), new byte[0]);

        assertThatThrownBy(() -> relay.passInput(helper, this)).isInstanceOf(EOFException.class);

        assertThat(toDesktop.toByteArray()).isEqualTo(join(KEY, monitorLayout(1)));
        assertThat(heard).containsExactly("input", "channels");
    }

    @Test
    void aLayoutWithFewerMonitorsEndsTheConnectionBeforeTheDesktopSeesIt() throws Exception {
        byte[] input = join(monitorLayout(2), KEY, monitorLayout(1), KEY);
        PacketStream desktop = stream(new byte[0], toDesktop);

        new Relay(settings(), stream(input, toClient), desktop).passInput(helper, this);

        desktop.flush();
        assertThat(toDesktop.toByteArray()).isEqualTo(join(monitorLayout(2), KEY));
    }

    @Test
    void anOversizedChunkForTheHelperIsRefused() throws IOException {
        Relay relay = relay(chunk(HELPER, Unpooled.buffer().writeZero(1601)), new byte[0]);

        assertThatThrownBy(() -> relay.passInput(helper, this)).hasMessage("expected chunks of at most 1600 bytes");
    }

    @Test
    void answersAPingForAClientThatCannot() throws IOException {
        Relay relay = relay(new byte[0], join(ClientPackets.ping(), KEY));

        assertThatThrownBy(relay::passOutput).isInstanceOf(EOFException.class);

        assertThat(toClient.toByteArray()).isEqualTo(KEY);
        assertThat(toDesktop.toByteArray()).isEqualTo(ClientPackets.pong());
    }

    private Relay relay(byte[] ofClient, byte[] ofDesktop) throws IOException {
        return new Relay(settings(), stream(ofClient, toClient), stream(ofDesktop, toDesktop));
    }

    private static ClientSettings settings() throws IOException {
        return ClientSettings.parse(ClientPackets.connectInitial());
    }

    @Override
    public void input() {
        heard.add("input");
    }

    @Override
    public void channelsOpened() {
        heard.add("channels");
    }
}
