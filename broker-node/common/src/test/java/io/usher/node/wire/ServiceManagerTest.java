package io.usher.node.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceManagerTest {

    @TempDir
    private Path folder;

    @Test
    @Tag("native-sockets")
    void tellsWhoeverStartedTheProcessThatItIsReady() throws Exception {
        assumeTrue(Epoll.isAvailable(), "unsupported here: there is no native code for these sockets");
        String socket = folder.resolve("notify").toString();
        CompletableFuture<String> notified = new CompletableFuture<>();
        EventLoopGroup thread = Sockets.threads(1, new DefaultThreadFactory("test", true));
        Channel listening = new Bootstrap()
                .group(thread)
                .channel(EpollDomainDatagramChannel.class)
                .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
                        notified.complete(packet.content().toString(StandardCharsets.UTF_8));
                    }
                })
                .bind(new DomainSocketAddress(socket))
                .sync()
                .channel();
        try {
            ServiceManager.tell(Optional.of(socket), "READY=1");

            assertThat(notified.get(20, TimeUnit.SECONDS)).isEqualTo("READY=1");
        } finally {
            listening.close().sync();
            thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    @Test
    void aBrokerServesAlsoWhenNobodyListens() {
        assertThatCode(() ->
                        ServiceManager.tell(Optional.of(folder.resolve("gone").toString()), "READY=1"))
                .doesNotThrowAnyException();
    }
}
