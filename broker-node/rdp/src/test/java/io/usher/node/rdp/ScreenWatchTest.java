package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class ScreenWatchTest implements ConnectionListener {
    private final EmbeddedChannel host = new EmbeddedChannel(new ScreenWatch(this));
    private int screens;

    @Test
    void reportsOnceThatTheHostHasSentMoreThanAHandshake() {
        answer(ScreenWatch.HANDSHAKE_BYTES);
        assertThat(screens).isZero();

        answer(1);
        answer(1);

        assertThat(screens).isOne();
    }

    @Test
    void countsRoundTripsAndNotPackets() {
        for (int trip = 0; trip <= ScreenWatch.HANDSHAKE_ROUND_TRIPS; trip++) {
            assertThat(screens).isZero();
            host.writeOutbound(Unpooled.wrappedBuffer(new byte[1]));
            answer(1);
            answer(1);
        }

        assertThat(screens).isOne();
    }

    private void answer(int bytes) {
        host.writeInbound(Unpooled.wrappedBuffer(new byte[bytes]));
    }

    @Override
    public void showsScreen() {
        screens++;
    }

    @Override
    public void left(boolean wasAnswered) {}
}
