package io.usher.node.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScreenWatchTest implements ConnectionListener {
    private final EmbeddedChannel host = new EmbeddedChannel(new ScreenWatch(this));
    private int screens;
    private boolean isPortal;

    @Test
    void reportsOnceThatTheHostHasSentMoreThanAHandshake() {
        answer(ScreenWatch.HANDSHAKE_BYTES);
        assertThat(screens).isZero();

        answer(1);
        answer(1);

        assertThat(screens).isOne();
    }

    @ParameterizedTest
    @CsvSource({"false, 10", "true, 6"})
    void countsRoundTripsAndNotPackets(boolean portal, int handshake) {
        isPortal = portal;
        for (int trip = 0; trip <= handshake; trip++) {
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
    public boolean isPortal() {
        return isPortal;
    }

    @Override
    public void showsScreen() {
        screens++;
    }

    @Override
    public void left(boolean wasAnswered) {}
}
