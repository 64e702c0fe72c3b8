package io.usher.node.rdp;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.usher.node.wire.Sockets;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/**
 * Distinguishes browsers from RDP clients by the first byte of a connection, and splices browsers to the web server. So
 * both share one port, with its limits and its load balancers. Validations of an ACME CA are diverted here, since the
 * web server cannot offer their protocol.
 */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
final class BrowserHandler extends ChannelInboundHandlerAdapter {
    /** The version of TPKT. TLS begins with 22, and HTTP with a letter. */
    private static final byte RDP = 3;

    /** Browsers open up to six connections for pages, and one for each desktop. */
    private static final int CONNECTIONS_OF_A_USER = 8;

    /** Of those, a user who reconnects opens this many at a time. */
    private static final int OPENING_OF_A_USER = 2;

    private final Backend backend;
    private final ProxiedConnection connection;
    private final Refusals refusals;
    private final ByteBuf early = Unpooled.buffer();
    private boolean isDecided;

    /** The web server, and the connections that each address has to it. */
    record Backend(RdpListener.WebServer server, WaitingClients connections) {

        static Backend at(RdpListener.WebServer server, int usersPerAddress, int burst) {
            return new Backend(
                    server,
                    new WaitingClients(
                            usersPerAddress * CONNECTIONS_OF_A_USER,
                            burst / OPENING_OF_A_USER * CONNECTIONS_OF_A_USER));
        }
    }

    BrowserHandler(Backend backend, ProxiedConnection connection, Refusals refusals) {
        this.backend = backend;
        this.connection = connection;
        this.refusals = refusals;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!early.isReadable() && bytes.getByte(bytes.readerIndex()) == RDP) {
            context.pipeline().remove(this);
            context.fireChannelRead(bytes);
            return;
        }
        if (!early.isReadable() && backend.server().hasTls() && isLetter(bytes.getByte(bytes.readerIndex()))) {
            HttpsRedirect.addAfter(context, refusals);
            context.pipeline().remove(this);
            context.fireChannelRead(bytes);
            return;
        }
        early.writeBytes(bytes);
        bytes.release();
        // The timer of the FirstPacketHandler limits the wait for the rest.
        if (!isDecided && !ClientHello.isIncomplete(early)) {
            isDecided = true;
            Channel client = context.channel();
            client.config().setAutoRead(false);
            ClientHello.validatedName(early).ifPresentOrElse(name -> validate(client, name), () -> connect(client));
        }
    }

    private static boolean isLetter(byte first) {
        return first >= 'A' && first <= 'Z';
    }

    private void validate(Channel client, String name) {
        AcmeValidation validation = new AcmeValidation(client, refusals);
        client.pipeline().remove(this).remove(FirstPacketHandler.class);
        client.pipeline().addLast(validation);
        validation.answer(backend.server().acme(), name, early);
    }

    private void connect(Channel client) {
        InetAddress address = ClientOrigin.of(client).getAddress();
        if (!backend.server().isProxy().test(address)) {
            if (!backend.connections().enter(address)) {
                refusals.close(client, GatewayReason.TOO_MANY_OF_ADDRESS);
                return;
            }
            client.closeFuture().addListener(closed -> backend.connections().left(address));
        }
        ChannelFuture connecting = new Bootstrap()
                .group(client.eventLoop())
                .channel(Sockets.connectingToFile())
                .handler(new SpliceHandler(client))
                .connect(Sockets.at(backend.server().socket().apply(ClientOrigin.destination(client))));
        connecting.addListener(connected -> {
            if (!connected.isSuccess()) {
                refusals.close(client, new Direction.Away(GatewayReason.FULL, Sockets.errorMessage(connected.cause())));
            } else if (client.isOpen()) {
                splice(client, connecting.channel());
            } else {
                connecting.channel().close();
            }
        });
    }

    private void splice(Channel client, Channel server) {
        connection.stopWaiting();
        client.pipeline().remove(this).remove(FirstPacketHandler.class);
        client.pipeline().addLast(new SpliceHandler(server));
        server.write(Unpooled.copiedBuffer(proxyHeader(ClientOrigin.of(client)), StandardCharsets.US_ASCII));
        server.writeAndFlush(early);
        client.config().setAutoRead(true);
    }

    /** Version 1 of the PROXY protocol. The web server does not use the destination. */
    private static String proxyHeader(InetSocketAddress client) {
        String source = ClientAddresses.text(client.getAddress());
        String addresses = client.getAddress() instanceof Inet6Address
                ? "TCP6 " + source + " ::1 "
                : "TCP4 " + source + " 127.0.0.1 ";
        return "PROXY " + addresses + client.getPort() + " 443\r\n";
    }
}
