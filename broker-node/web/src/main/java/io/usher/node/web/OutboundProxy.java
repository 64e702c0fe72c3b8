package io.usher.node.web;

import com.google.common.net.InetAddresses;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.HttpProxySection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the proxy for a request that leaves the site: the one in the site's configuration, or else the one in the
 * JVM's system properties. Blocks; thread-safe.
 */
public final class OutboundProxy extends ProxySelector {

    private static final Logger LOG = LoggerFactory.getLogger(OutboundProxy.class);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
    /** For traffic within the site. */
    public static final ProxySelector DIRECT = ProxySelector.of(null);
    /** As it was before {@link #makeDirectTheDefault}. */
    private static final ProxySelector OF_JVM = Objects.requireNonNullElse(ProxySelector.getDefault(), DIRECT);

    private final Supplier<CompletionStage<ConfigValues>> section;
    private volatile ConfigValues latest = ConfigValues.NONE;

    /** @param section reads {@link HttpProxySection} */
    public OutboundProxy(Supplier<CompletionStage<ConfigValues>> section) {
        this.section = section;
    }

    /** gRPC and sockets ask the JVM's default, so its system properties would send calls to brokers to a proxy. */
    public static void makeDirectTheDefault() {
        ProxySelector.setDefault(DIRECT);
    }

    @Override
    public List<Proxy> select(URI target) {
        String host = Objects.requireNonNullElse(target.getHost(), "").replaceAll("[\\[\\]]", "");
        // Without a lookup: behind a proxy, names outside the company often do not resolve.
        if (host.equals("localhost")
                || (InetAddresses.isInetAddress(host)
                        && InetAddresses.forString(host).isLoopbackAddress())) {
            return DIRECT.select(target);
        }
        ConfigValues values = read();
        return values.find(HttpProxySection.URL)
                .map(url -> HttpProxySection.bypasses(values, host)
                        ? DIRECT
                        : ProxySelector.of(InetSocketAddress.createUnresolved(url.getHost(), url.getPort())))
                .orElse(OF_JVM)
                .select(target);
    }

    private ConfigValues read() {
        try {
            latest = section.get().toCompletableFuture().get(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.info("cannot read http-proxy, so its latest known settings apply: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return latest;
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
        // There is no other proxy to try, and the caller gets the failure.
    }
}
