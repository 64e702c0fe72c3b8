package io.usher.node.web;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntPredicate;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/**
 * Sends HTTP/1.1 requests, each over a connection of its own to the first address of its host that accepts one. The
 * JDK's client tries only the first address. Follows no redirects. Blocks; thread-safe.
 */
public final class OutboundHttp {

    private static final ThreadFactory THREADS = new DefaultThreadFactory("http-request", true);

    private final Optional<SSLContext> tls;
    private final Duration time;
    private final int maxBytes;
    private final ProxySelector proxy;

    /**
     * What a server has answered.
     *
     * @param body at most as much as was asked for
     * @param isCut whether the server had more
     */
    public record Response(int status, String body, boolean isCut) {}

    /**
     * Creates a client.
     *
     * @param tls empty to trust the system's CAs
     * @param time limit of a whole exchange
     * @param maxBytes how much of a body is read
     */
    public OutboundHttp(Optional<SSLContext> tls, Duration time, int maxBytes, ProxySelector proxy) {
        this.proxy = proxy;
        this.tls = tls;
        this.time = time;
        this.maxBytes = maxBytes;
    }

    /**
     * Sends a request: a POST if there is a body, otherwise a GET.
     *
     * @param head its address and headers, which the JDK has checked
     * @throws HttpTimeoutException when the time is over
     */
    public Response send(HttpRequest head, Optional<String> body) throws IOException, InterruptedException {
        return send(body.isPresent() ? "POST" : "GET", head, body);
    }

    /** The same with any method. */
    public Response send(String method, HttpRequest head, Optional<String> body)
            throws IOException, InterruptedException {
        return exchange(method, head, body, status -> true);
    }

    /** Sends a POST, and awaits the body of the response only if that may explain a refusal. */
    public Response deliver(HttpRequest head, String body) throws IOException, InterruptedException {
        return exchange("POST", head, Optional.of(body), status -> status / 100 == 4);
    }

    private Response exchange(String method, HttpRequest head, Optional<String> body, IntPredicate readsBody)
            throws IOException, InterruptedException {
        HttpUriRequestBase request = new HttpUriRequestBase(method, withoutUser(head.uri()));
        head.headers().map().forEach((name, values) -> values.forEach(value -> request.addHeader(name, value)));
        body.ifPresent(text -> request.setEntity(new ByteArrayEntity(text.getBytes(StandardCharsets.UTF_8), null)));
        Optional<HttpHost> via = proxy.select(head.uri()).stream()
                .filter(chosen -> chosen.type() == Proxy.Type.HTTP)
                .map(chosen -> (InetSocketAddress) chosen.address())
                .map(address -> new HttpHost(address.getHostString(), address.getPort()))
                .findFirst();
        CloseableHttpClient client = client(via);
        // On another thread, since a lookup and a server that trickles its answer heed no limit.
        FutureTask<Response> exchange = new FutureTask<>(() -> {
            ClassicHttpResponse response =
                    via.isPresent() ? openThrough(via.get(), client, request) : client.executeOpen(null, request, null);
            return readsBody.test(response.getCode()) ? read(response) : new Response(response.getCode(), "", false);
        });
        THREADS.newThread(exchange).start();
        try {
            return exchange.get(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new HttpTimeoutException("no answer within " + time.toMillis() + " ms");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } finally {
            // An orderly close would read an endless body to its end.
            request.cancel();
            client.close(CloseMode.IMMEDIATE);
        }
    }

    /** The library returns a proxy's refusal as if the server had sent it. */
    private static ClassicHttpResponse openThrough(
            HttpHost proxy, CloseableHttpClient client, HttpUriRequestBase request) throws IOException {
        HttpClientContext context = HttpClientContext.create();
        ClassicHttpResponse response;
        try {
            response = client.executeOpen(null, request, context);
        } catch (ConnectException | ConnectTimeoutException | NoRouteToHostException | UnknownHostException e) {
            throw new ProxyException(proxy, "cannot be reached");
        }
        if ("https".equalsIgnoreCase(request.getScheme()) && context.getSSLSession() == null) {
            throw new ProxyException(proxy, "refused the connection with status " + response.getCode());
        }
        return response;
    }

    /** HTTP has no place for it, and the library refuses what the JDK ignores. */
    private static URI withoutUser(URI uri) {
        return uri.getRawUserInfo() == null ? uri : URI.create(uri.toString().replaceFirst("//[^@]*@", "//"));
    }

    private Response read(ClassicHttpResponse response) throws IOException {
        HttpEntity entity = response.getEntity();
        byte[] bytes = entity == null ? new byte[0] : entity.getContent().readNBytes(maxBytes + 1);
        return new Response(
                response.getCode(),
                new String(bytes, 0, Math.min(bytes.length, maxBytes), StandardCharsets.UTF_8),
                bytes.length > maxBytes);
    }

    private static SSLContext systemTrust() {
        try {
            return SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the trust store of the JDK cannot be used", e);
        }
    }

    private CloseableHttpClient client(Optional<HttpHost> via) {
        return HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setTlsSocketStrategy(new DefaultClientTlsStrategy(
                                tls.orElseGet(OutboundHttp::systemTrust), HostnameVerificationPolicy.BUILTIN, null))
                        // An address that drops packets leaves time for the next one.
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setConnectTimeout(Timeout.of(time.dividedBy(2)))
                                .build())
                        .setDefaultTlsConfig(TlsConfig.custom()
                                .setHandshakeTimeout(Timeout.of(time.multipliedBy(2)))
                                .build())
                        .build())
                .setProxy(via.orElse(null))
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setProtocolUpgradeEnabled(false)
                        .setAuthenticationEnabled(false)
                        .build())
                .setUserAgent("usher")
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableContentCompression()
                .disableCookieManagement()
                .build();
    }

    /** The request did not get past the proxy. The message has no part of the request's URL. */
    public static final class ProxyException extends IOException {
        private static final long serialVersionUID = 1;

        private ProxyException(HttpHost proxy, String problem) {
            super("the proxy " + proxy.toHostString() + " " + problem + "; check http-proxy");
        }
    }
}
