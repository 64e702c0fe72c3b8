package io.usher.node.rdp.server;

import io.usher.node.nla.NlaException;
import io.usher.node.rdp.FirstPacket;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One client, from its first packet to its desktop. */
final class ClientConnection {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    /** An X.224 Connection Confirm (2.2.1.2): TLS, extended client data and the graphics pipeline. */
    private static final byte[] CONFIRM = HexFormat.of().parseHex("030000130ed000000000000203080001000000");

    /** A user may first be asked about the certificate, and a desktop starts slowly in a logon storm. */
    private static final Duration LOGON_LIMIT = Duration.ofMinutes(4);

    /** Well within a client's time limit, and enough to refuse a password before the client opens its window. */
    private static final Duration EMPTY_SCREEN_DELAY = Duration.ofSeconds(4);

    private static final Duration INPUT_INTERVAL = Duration.ofSeconds(1);

    private final ConnectionScope scope = new ConnectionScope();
    private final CountDownLatch joined = new CountDownLatch(1);
    private final SSLSocketFactory tls;
    private final Path agentSocket;

    ClientConnection(SSLSocketFactory tls, Path agentSocket) {
        this.tls = tls;
        this.agentSocket = agentSocket;
    }

    void start(Socket socket) throws IOException {
        scope.own(socket);
        scope.start(() -> serve(socket));
        unlessJoinedWithin(LOGON_LIMIT, () -> {
            throw new ProtocolException("expected a logon within " + LOGON_LIMIT.toMinutes() + " minutes");
        });
    }

    private void unlessJoinedWithin(Duration time, ConnectionScope.Task task) {
        scope.start(() -> {
            if (!joined.await(time.toSeconds(), TimeUnit.SECONDS)) {
                task.run();
            }
            Thread.currentThread().join();
        });
    }

    private void serve(Socket socket) throws IOException, InterruptedException, NlaException {
        // A client sends nothing more until it has the answer, so no byte stays in this buffer.
        FirstPacket first =
                FirstPacket.parse(new PacketStream(socket.getInputStream(), socket.getOutputStream()).read());
        socket.getOutputStream().write(CONFIRM);
        if (first.token().isEmpty()) {
            return; // A health check.
        }
        SSLSocket secure = (SSLSocket) tls.createSocket(socket, null, true);
        PacketStream client = new PacketStream(secure.getInputStream(), secure.getOutputStream());
        ClientLogon logon = ClientLogon.read(client, first.protocols());
        WaitingClient waiting = new WaitingClient(client, logon.settings());
        if (!logon.settings().hasGraphicsPipeline()) {
            LOG.warn("refusing a client without the graphics pipeline, which GNOME needs");
            waiting.refuse(LogonAnswer.Refusal.NO_GRAPHICS_PIPELINE);
            return;
        }
        // A tab has no time limit, and shows the user that it is waiting.
        if (logon.settings().channel(HelperChannel.NAME).isEmpty()) {
            unlessJoinedWithin(EMPTY_SCREEN_DELAY, waiting::showEmptyScreen);
        }
        Socket agent = scope.own(UnixSocket.connect(agentSocket));
        switch (ask(agent, first.token().get(), logon)) {
            case LogonAnswer.Refusal refusal -> waiting.refuse(refusal);
            case LogonAnswer.Screen screen -> {
                // The user controls the other end, which may ignore that it has to disconnect.
                scope.start(() -> agent.getInputStream().read());
                PacketStream desktop = DesktopLogon.authenticate(connect(screen, "screen"), screen.secret());
                desktop.send(waiting.activate(DesktopLogon.repeat(logon, desktop)));
                joined.countDown();
                relay(client, desktop, logon.settings(), screen, agent);
            }
        }
    }

    private Socket connect(LogonAnswer.Screen screen, String name) throws IOException {
        return scope.own(UnixSocket.connect(screen.folder().resolve(name)));
    }

    private static LogonAnswer ask(Socket agent, String token, ClientLogon logon) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(agent.getOutputStream()));
        ClientInfo info = logon.info();
        new LogonRequest(token, info.user(), info.password(), logon.settings().keyboardLayout()).write(out);
        out.flush();
        return LogonAnswer.read(new DataInputStream(agent.getInputStream()));
    }

    private void relay(
            PacketStream client, PacketStream desktop, ClientSettings settings, LogonAnswer.Screen screen, Socket agent)
            throws IOException, InterruptedException {
        Optional<HelperChannel> helper = settings.channel(HelperChannel.NAME).stream()
                .mapToObj(HelperChannel::new)
                .findFirst();
        Relay relay = new Relay(settings, client, desktop);
        scope.start(relay::passOutput);
        relay.passInput(helper, new Relay.Listener() {
            private long reportedAt = System.nanoTime();

            @Override
            public void input() throws IOException {
                if (System.nanoTime() - reportedAt >= INPUT_INTERVAL.toNanos()) {
                    reportedAt = System.nanoTime();
                    agent.getOutputStream().write(0);
                }
            }

            @Override
            public void channelsOpened() throws IOException {
                if (helper.isPresent()) {
                    Socket other = connect(screen, "helper");
                    scope.start(() -> helper.get().passTo(other.getOutputStream()));
                    scope.start(() -> helper.get().passFrom(other.getInputStream(), client));
                }
            }
        });
    }
}
