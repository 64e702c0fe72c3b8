package io.usher.node.wire;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.usher.node.process.ChildProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to systemd, or another service manager that asked for it, that this process is ready: see sd_notify(3). Does
 * nothing without one. Thread-safe.
 */
public final class ServiceManager {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceManager.class);

    private ServiceManager() {}

    /**
     * Reports that the start is complete.
     *
     * @param status what this process does, for {@code systemctl status}
     */
    public static void ready(String status) {
        tell(socket(), readyMessage(status));
    }

    /**
     * The same for a service that runs programs of users, which could otherwise have systemd stop it. systemd before
     * version 254 ignores the restriction.
     */
    public static void readyAndDistrustChildren(String status) {
        tell(socket(), readyMessage(status) + "\nNOTIFYACCESS=main");
    }

    private static Optional<String> socket() {
        return Optional.ofNullable(System.getenv("NOTIFY_SOCKET"));
    }

    private static String readyMessage(String status) {
        return "READY=1\nSTATUS=" + status.replace('\n', ' ');
    }

    static void tell(Optional<String> socket, String message) {
        if (socket.isEmpty()) {
            return;
        }
        try {
            if (Epoll.isAvailable()) {
                send(socket.get(), message);
            } else {
                run(message);
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot notify {} that this process is ready: {}", socket.get(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Java has no Unix datagram sockets. A name that starts with @ is an abstract socket, written with a leading zero
     * byte.
     */
    private static void send(String socket, String message) throws InterruptedException {
        String path = socket.startsWith("@") ? '\0' + socket.substring(1) : socket;
        EventLoopGroup thread = Sockets.threads(1, new DefaultThreadFactory("service-manager", true));
        try {
            new Bootstrap()
                    .group(thread)
                    .channel(EpollDomainDatagramChannel.class)
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect(new DomainSocketAddress(path))
                    .sync()
                    .channel()
                    .writeAndFlush(Unpooled.copiedBuffer(message, StandardCharsets.UTF_8))
                    .sync()
                    .channel()
                    .close()
                    .sync();
        } finally {
            var _ = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    /** Where there is no native code for this kind of machine. */
    private static void run(String message) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("systemd-notify"));
        command.addAll(List.of(message.split("\n")));
        ProcessBuilder program =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try (ChildProcess process = ChildProcess.start(program)) {
            if (!process.awaitExit(Duration.ofSeconds(5)) || process.exitStatus() != 0) {
                throw new IOException("systemd-notify failed");
            }
        }
    }
}
