package io.usher.node.rdp;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import java.util.regex.Pattern;

/**
 * Answers plain HTTP at a port for TLS with a redirect to the same address with {@code https}. The connection counts as
 * waiting until it is closed, so the listener's limits and the timer of the {@link FirstPacketHandler} apply.
 */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
final class HttpsRedirect extends SimpleChannelInboundHandler<HttpObject> {
    private static final Pattern HOST = Pattern.compile("([\\w.-]{1,253}|\\[[\\p{XDigit}:.]{2,45}])(:\\d{1,5})?");
    private static final Pattern PATH = Pattern.compile("/[!-~]*");

    private final Refusals refusals;

    private HttpsRedirect(Refusals refusals) {
        this.refusals = refusals;
    }

    static void addAfter(ChannelHandlerContext context, Refusals refusals) {
        context.pipeline()
                .addAfter(context.name(), null, new HttpsRedirect(refusals))
                .addAfter(context.name(), null, new HttpServerCodec());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (!(part instanceof HttpRequest request)) {
            return;
        }
        String host = request.headers().get("host", "");
        if (request.decoderResult().isFailure() || !HOST.matcher(host).matches()) {
            refusals.close(
                    context.channel(),
                    new Direction.Away(
                            GatewayReason.NOT_RDP,
                            "nor TLS or HTTP; a PROXY protocol header is accepted from clients.balancers only"));
        } else if ("https".equalsIgnoreCase(request.headers().get("x-forwarded-proto"))) {
            // The browser is at that address already, and would be redirected forever.
            refusals.close(
                    context.channel(),
                    new Direction.Away(
                            GatewayReason.NOT_RDP, "a reverse proxy sent plain HTTP; have it connect with https://"));
        } else {
            FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.FOUND);
            String path = PATH.matcher(request.uri()).matches() ? request.uri() : "/";
            response.headers()
                    .set("location", "https://" + host + path)
                    .set("content-length", 0)
                    .set("connection", "close");
            context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
        }
    }
}
