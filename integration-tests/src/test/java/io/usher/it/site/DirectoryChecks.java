package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.signin.Slapd;
import io.usher.it.signin.Squid;
import io.usher.node.oidc.TestProvider;
import io.usher.node.tls.TrustSource;
import io.usher.testing.FreePorts;
import java.net.CookieManager;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A directory, and an identity provider behind an HTTP proxy, at the portals of m1 and m2. */
record DirectoryChecks(SetUpSite site, Path folder) {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String PASSWORD = "known-to-slapd-alone";
    private static final String CAROL = "{\"user\": \"carol\", \"password\": \"" + PASSWORD + "\"}";

    /** Adds the other brokers half way, so that their gateway has to inherit the directory. */
    void allPortalsFollow() throws Exception {
        site.usher("role grant operator group:staff");
        try (Slapd slapd = Slapd.start(folder, PASSWORD);
                Squid proxy = new Squid(folder);
                ChatServer chat = new ChatServer(folder);
                TestProvider provider =
                        TestProvider.named(Squid.PROVIDER, folder).user("otto", PASSWORD, "staff")) {
            awaitListed("m1");
            connectDirectory(slapd);
            connectWebhook(proxy, chat);
            switchToProvider(provider, proxy);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(chat.bodies())
                            .anyMatch(body ->
                                    body.contains("changed the sign-in servers") && body.contains(Squid.PROVIDER)));
            for (String machine : List.of("m1", "m2")) {
                assertThat(site.machine(machine).log("gateway")
                                + site.machine(machine).log("broker"))
                        .doesNotContain(PASSWORD);
            }
        } finally {
            site.usher("site config set --skip-test sign-in.host-accounts=true --yes");
            site.usher("site config unset sign-in agentless-hosts webhook http-proxy");
            site.usher("role revoke operator group:staff --yes");
        }
        awaitMethods("\"password\":true,\"provider\":false");
    }

    private void connectDirectory(Slapd slapd) throws Exception {
        Machine.Result refused = site.machine("home")
                .attempt("site config set " + slapd.settings().replace("base=", "base=ou=gone,"));
        assertThat(refused.exit()).isNotZero();
        assertThat(refused.output()).contains("Read the base DN", "there is no entry ou=gone");
        assertThat(site.usher("site config set --user carol " + slapd.settings()))
                .contains("accounting", "staff");
        await().atMost(LIMIT).until(() -> site.machine("m1").log("gateway").contains("site's sign-in.directory"));

        site.addBrokers();

        for (String machine : List.of("m2", "m1")) {
            assertThat(post(site.browser(machine).build(), machine, "sign-in", CAROL))
                    .contains("\"user\":\"carol\",\"staff\":true");
        }
        awaitListed("m2");
    }

    private void connectWebhook(Squid proxy, ChatServer chat) throws Exception {
        site.usher("site config set " + proxy.setting());

        assertThat(site.machine("home")
                        .attempt("site config set " + chat.settings("denied.example"))
                        .output())
                .contains("the proxy 127.0.0.1:", "refused the connection with status 403");
        assertThat(site.usher("site config set " + chat.settings(Squid.CHAT))).contains("accepted with status 202");
    }

    private void switchToProvider(TestProvider provider, Squid proxy) throws Exception {
        int port = FreePorts.next(1);
        // m3 is not the primary, and neither gateway is connected to it.
        String output = site.usher("site config set --unset sign-in.directory agentless-hosts.port=" + port + " "
                + provider.settings() + " --server " + site.machine("m3").address() + ":7400");
        assertThat(output).containsPattern("this change ends \\d+ sign-ins with the directory");
        awaitMethods("\"password\":false,\"provider\":true");
        for (String machine : List.of("m1", "m2")) {
            assertThat(output).contains("https://" + site.portal(machine) + "/oidc/callback");
            assertThat(signInAt(provider, proxy, machine)).contains("\"user\":\"otto\",\"staff\":true");
            new Socket(site.machine(machine).address(), port).close();
        }
    }

    private String signInAt(TestProvider provider, Squid proxy, String machine) throws Exception {
        HttpClient atPortal =
                site.browser(machine).cookieHandler(new CookieManager()).build();
        HttpClient atProvider = HttpClient.newBuilder()
                .proxy(proxy.forBrowsers())
                .sslContext(TrustSource.context(Optional.of(new TrustSource.InFile(provider.authority()))))
                .build();
        String form = redirect(atPortal, request("https://" + site.portal(machine) + "/oidc/start"));
        var typed = HttpRequest.BodyPublishers.ofString("username=otto&password=" + PASSWORD);
        String callback = redirect(atProvider, request(form).POST(typed));
        assertThat(redirect(atPortal, request(callback))).isEqualTo("/");
        return post(atPortal, machine, "visitor", "{}");
    }

    private void awaitListed(String machine) {
        await().atMost(LIMIT).until(() -> site.usher("gateway list").contains("gateway-" + machine));
    }

    private void awaitMethods(String methods) throws Exception {
        for (String machine : List.of("m1", "m2")) {
            HttpClient browser = site.browser(machine).build();
            await().atMost(LIMIT).until(() -> post(browser, machine, "visitor", "{}"), text -> text.contains(methods));
        }
    }

    private String post(HttpClient browser, String machine, String route, String body) throws Exception {
        String origin = "https://" + site.portal(machine);
        HttpRequest request = request(origin + "/api/" + route)
                .headers("origin", origin, "content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return browser.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    private static String redirect(HttpClient browser, HttpRequest.Builder request) throws Exception {
        return browser.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .headers()
                .firstValue("location")
                .orElseThrow();
    }

    private static HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url)).timeout(LIMIT);
    }
}
