package io.usher.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SocketsTest {

    /** What comes of it takes a minute and a network to unplug. The tests run once with native code, once without. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "unsupported here: needs Linux")
    void giveUpConnectionsOfAnEndThatIsSilentForAMinute() throws InterruptedException {
        EventLoopGroup threads = Sockets.threads(1, new DefaultThreadFactory("test", true));
        Channel listener = new ServerBootstrap()
                .group(threads)
                .channel(Sockets.listening())
                .childHandler(new ChannelInboundHandlerAdapter())
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .sync()
                .channel();
        Bootstrap connecting = new Bootstrap()
                .group(threads)
                .channel(Sockets.connecting())
                .handler(new ChannelInboundHandlerAdapter());
        Sockets.endWhenSilent(connecting::option);
        try {
            Channel connection =
                    connecting.connect(listener.localAddress()).sync().channel();

            assertThat(connection.config().getOption(ChannelOption.SO_KEEPALIVE))
                    .isTrue();
            boolean isNative = !Boolean.getBoolean("io.netty.transport.noNative");
            assertThat(Sockets.obstacle().isEmpty()).as("native code is used").isEqualTo(isNative);
            if (isNative) {
                assertThat(connection.config().getOption(EpollChannelOption.TCP_USER_TIMEOUT))
                        .isEqualTo((int) Duration.ofMinutes(1).toMillis());
            }
        } finally {
            threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }

    @Test
    void leaveTheNameOfTheSystemCallOutOfWhatFailed() {
        assertThat(Sockets.errorMessage(
                        new ConnectException("connect(..) failed with error(-111): Connection refused")))
                .isEqualTo("Connection refused");
        assertThat(Sockets.errorMessage(new ConnectException("Connection refused (connect failed): /10.0.0.1:7402")))
                .isEqualTo("Connection refused at 10.0.0.1:7402");
        assertThat(Sockets.errorMessage(new NoRouteToHostException("No route to host (connect failed)")))
                .isEqualTo("No route to host");
        assertThat(Sockets.errorMessage(new ConnectException())).isEqualTo("java.net.ConnectException");
        assertThat(Sockets.errorMessage(new NoRouteToHostException("null: /10.0.0.1:7402")))
                .isEqualTo("No route to host at 10.0.0.1:7402");
    }
}
