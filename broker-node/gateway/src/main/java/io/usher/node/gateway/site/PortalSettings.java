package io.usher.node.gateway.site;

import com.google.common.collect.Maps;
import com.google.common.net.HostAndPort;
import io.usher.node.config.Address;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.gateway.directory.Directory;
import io.usher.node.gateway.directory.DirectoryProbe;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.oidc.OidcClient;
import io.usher.node.oidc.ProviderProbe;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.DirectorySection;
import io.usher.node.siteconfig.section.HostAccountsSection;
import io.usher.node.siteconfig.section.HttpProxySection;
import io.usher.node.siteconfig.section.OidcSection;
import io.usher.node.siteconfig.section.WindowsSection;
import io.usher.node.web.OutboundProxy;
import io.usher.proto.v1.SignIn.Method;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The sign-in methods, Windows domain and proxy of a portal, from its file or else from the site. Thread-safe. */
public final class PortalSettings implements AutoCloseable {
    /** Where a provider sends browsers back to. */
    public static final String OIDC_CALLBACK = "/oidc/callback";

    private static final ConfigSection DIRECTORY = new DirectorySection();
    private static final ConfigSection PROVIDER = new OidcSection();
    private static final ConfigSection HOST_ACCOUNTS = new HostAccountsSection();
    private static final int HTTPS_PORT = 443;

    private final PortalConfig config;
    private final SiteFollower site;
    private final OutboundProxy proxy;
    private volatile SignInMethods methods = SignInMethods.NONE;
    private volatile Set<Method> accepted = Set.of();
    private volatile WindowsDomain windows;
    private volatile ConfigValues proxyValues = ConfigValues.NONE;

    // Published together, so that a switch from one method to another never passes through host accounts.
    private Optional<Directory> directory = Optional.empty();
    private Optional<OidcClient> provider = Optional.empty();
    private Optional<Boolean> hostAccounts = Optional.empty();

    /**
     * Subscribes to the sections that the file leaves to the site.
     *
     * @throws IOException if a file of the configuration cannot be used
     */
    public PortalSettings(PortalConfig config, SiteFollower site) throws IOException {
        this.config = config;
        this.site = site;
        this.windows = config.windows();
        this.proxy = new OutboundProxy(() -> site.firstRead().thenApply(read -> proxyValues));
        site.follow(new HttpProxySection(), values -> proxyValues = values);
        if (config.setsSignIn()) {
            useFile();
        } else {
            followSignIn();
        }
        if (setsDomain()) {
            site.overridden(new WindowsSection());
        } else {
            site.follow(
                    new WindowsSection(),
                    values -> windows = WindowsSection.domain(values),
                    (values, user, steps) -> DomainProbe.run(WindowsSection.domain(values), steps));
        }
    }

    /** The file decides about all methods, so that the site cannot add passwords to a portal that has only OIDC. */
    private void useFile() throws IOException {
        List.of(DIRECTORY, PROVIDER, HOST_ACCOUNTS).forEach(site::overridden);
        if (config.directory().isPresent()) {
            directory = Optional.of(new Directory(config.directory().get()));
        }
        if (config.oidc().isPresent()) {
            provider = Optional.of(new OidcClient(config.oidc().get(), proxy));
        }
        methods = new SignInMethods(config.hostAccounts(), directory, provider, false);
        accepted = accepted(config.hostAccounts(), directory.isPresent(), provider.isPresent());
    }

    private void followSignIn() {
        site.follow(
                DIRECTORY,
                this::setDirectory,
                (values, user, steps) -> new DirectoryProbe(SiteValues.directory(values), user, steps).run());
        site.follow(
                PROVIDER,
                this::setProvider,
                (values, user, steps) ->
                        new ProviderProbe(SiteValues.provider(values), proxy, redirect(), steps).run());
        site.follow(HOST_ACCOUNTS, values -> hostAccounts = values.find(HostAccountsSection.ENABLED));
        site.afterRead(() -> {
            // A section that is set but unusable must not send the directory's passwords to the hosts.
            boolean isDefault = Stream.of(DIRECTORY, PROVIDER, HOST_ACCOUNTS).noneMatch(site::isSet);
            methods = new SignInMethods(hostAccounts.orElse(isDefault), directory, provider, true);
            accepted = accepted(methods.hostAccounts(), site.isSet(DIRECTORY), site.isSet(PROVIDER));
        });
    }

    private static Set<Method> accepted(boolean hostAccounts, boolean directory, boolean provider) {
        Map<Method, Boolean> all = Map.of(
                Method.METHOD_HOST_ACCOUNT, hostAccounts,
                Method.METHOD_DIRECTORY, directory,
                Method.METHOD_OPENID_CONNECT, provider,
                Method.METHOD_CALLER, true);
        return Set.copyOf(Maps.filterValues(all, isOn -> isOn).keySet());
    }

    /** The previous one is not closed: it holds only the connections of checks in progress, which may finish. */
    private void setDirectory(ConfigValues values) throws IOException {
        directory = values.isEmpty() ? Optional.empty() : Optional.of(new Directory(SiteValues.directory(values)));
    }

    private void setProvider(ConfigValues values) throws IOException {
        provider =
                values.isEmpty() ? Optional.empty() : Optional.of(new OidcClient(SiteValues.provider(values), proxy));
    }

    private URI redirect() {
        Address listen = config.listen();
        String host = config.tls()
                .flatMap(tls -> tls.ownNames().stream().findFirst())
                .orElse(listen.isWildcard() ? "NAME" : listen.host());
        String own = (config.tls().isPresent() ? "https://" : "http://")
                + (listen.port() == HTTPS_PORT ? HostAndPort.fromHost(host) : new Address(host, listen.port()));
        return config.proxies().publicUrl().orElse(URI.create(own)).resolve(OIDC_CALLBACK);
    }

    private boolean setsDomain() {
        return !config.windows().equals(WindowsDomain.NONE);
    }

    /** Returns the proxy for requests that leave the site. */
    public ProxySelector proxy() {
        return proxy;
    }

    /** Returns the present methods; none until they are known. */
    public SignInMethods methods() {
        return methods;
    }

    /** Returns the methods once they are known. Fails if no broker answers a gateway that has just started. */
    public CompletionStage<SignInMethods> awaitMethods() {
        return config.setsSignIn()
                ? CompletableFuture.completedFuture(methods)
                : site.firstRead().thenApply(read -> methods);
    }

    /** The same for the methods whose sign-ins count here, even if their settings could not be applied. */
    public CompletionStage<Set<Method>> awaitAccepted() {
        return awaitMethods().thenApply(known -> accepted);
    }

    /** The same for the domain. */
    public CompletionStage<WindowsDomain> awaitDomain() {
        return setsDomain()
                ? CompletableFuture.completedFuture(windows)
                : site.firstRead().thenApply(read -> windows);
    }

    @Override
    public void close() {
        methods.directory().ifPresent(Directory::close);
    }
}
