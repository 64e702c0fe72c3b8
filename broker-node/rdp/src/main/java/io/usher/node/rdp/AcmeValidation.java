package io.usher.node.rdp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.usher.node.wire.Sockets;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * The connection of an ACME CA: a TLS handshake that shows the challenge, and nothing more. It counts as waiting until
 * it is closed, so the listener's limits apply.
 */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
final class AcmeValidation extends ChannelInboundHandlerAdapter {
    private static final long HANDSHAKE_MILLIS = 10_000;

    private final Channel client;
    private final Refusals refusals;

    AcmeValidation(Channel client, Refusals refusals) {
        this.client = client;
        this.refusals = refusals;
    }

    /** @param hello what the client has sent; reading from it must be paused */
    void answer(AcmeResponder responder, String name, ByteBuf hello) {
        responder
                .challenge(name)
                .whenCompleteAsync(
                        (challenge, failure) -> {
                            if (failure != null) {
                                refusals.close(
                                        client,
                                        new Direction.Away(
                                                GatewayReason.NO_ACME_CHALLENGE, Sockets.errorMessage(failure)));
                            } else if (challenge.isEmpty()) {
                                refusals.close(client, GatewayReason.NO_ACME_CHALLENGE);
                            } else if (client.isOpen()) {
                                shakeHands(challenge.get(), hello);
                            }
                        },
                        client.eventLoop());
    }

    private void shakeHands(SSLContext challenge, ByteBuf hello) {
        SSLEngine engine = challenge.createSSLEngine();
        engine.setUseClientMode(false);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {AcmeResponder.PROTOCOL});
        engine.setSSLParameters(parameters);
        SslHandler tls = new SslHandler(engine);
        tls.setHandshakeTimeoutMillis(HANDSHAKE_MILLIS);
        tls.handshakeFuture().addListener(done -> client.close());
        client.pipeline().addBefore(client.pipeline().context(this).name(), null, tls);
        // The handler sends its answer only at the end of a read.
        client.pipeline().fireChannelRead(hello).fireChannelReadComplete();
        client.config().setAutoRead(true);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ReferenceCountUtil.release(message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        refusals.close(client, GatewayReason.BROKEN_CONNECTION);
    }
}
