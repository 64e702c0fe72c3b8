package io.usher.node.notice;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.api.siteconfig.BrokerSections.Step;
import io.usher.node.condition.Condition;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.MailSection;
import io.usher.node.siteconfig.section.MailSection.Encryption;
import io.usher.node.siteconfig.section.WebhookSection;
import io.usher.node.web.OutboundProxy;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The site's mail and webhook settings, against servers on loopback. */
class SiteTargetTest {

    private static final Message MESSAGE = new Message("test/notifications/7-0", "lost: 1 host", "{\"id\":7}");

    private final Closer servers = Closer.create();
    private final List<String> posted = new CopyOnWriteArrayList<>();
    private final Map<String, ConfigValues> site = new HashMap<>();
    private final List<SiteTarget> targets = SiteTarget.all(
            section -> CompletableFuture.completedFuture(site.getOrDefault(section.id(), ConfigValues.NONE)),
            OutboundProxy.DIRECT);
    private volatile int status = 204;
    private volatile String reply = "";

    @AfterEach
    void close() throws IOException {
        servers.close();
    }

    @ParameterizedTest
    @EnumSource(Encryption.class)
    void sendsMail(Encryption encryption) throws Exception {
        SmtpServer server = smtp(encryption);

        assertThat(failures(send(mail(server, encryption), MESSAGE))).isEmpty();

        assertThat(server.mails()).hasSize(1);
        assertThat(server.mails().get(0)).contains("Subject: [Usher] lost: 1 host", "To: a@example.org", "Date: ");
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTTLS", "TLS"})
    void givesNoPasswordToAnUnverifiedServer(Encryption encryption) throws Exception {
        SmtpServer unknownCa = smtp(encryption);
        SmtpServer otherName = servers.register(new SmtpServer(encryption, "localhost"));
        SmtpServer plain = smtp(Encryption.NONE);

        for (ConfigValues values : List.of(
                mail(unknownCa, encryption).with(MailSection.CA),
                mail(otherName, encryption),
                mail(plain, encryption))) {
            assertThat(failures(send(values, MESSAGE))).startsWith("Start TLS: ");
        }
        assertThat(List.of(unknownCa, otherName, plain))
                .allSatisfy(server -> assertThat(server.commands()).doesNotContain("AUTH", "MAIL"));
    }

    @Test
    void namesTheStepOfAMailThatFails() throws Exception {
        SmtpServer server = smtp(Encryption.STARTTLS);
        ConfigValues values = mail(server, Encryption.STARTTLS);

        assertThat(failures(send(values.with(MailSection.PASSWORD, "mistyped"), MESSAGE)))
                .startsWith("Authenticate: ")
                .doesNotContain("mistyped");
        assertThat(failures(send(values.with(MailSection.USER).with(MailSection.PASSWORD), MESSAGE)))
                .startsWith("Send the message: 530 authentication required");
        assertThat(failures(send(values.with(MailSection.TO, "gone@example.org"), MESSAGE)))
                .startsWith("Send the message: 550 no such user");
        assertThat(failures(send(values.with(MailSection.TO, "gone@example.org", "a@example.org"), MESSAGE)))
                .isEqualTo("Check the recipients: the server refused [gone@example.org]; check mail.to");
        assertThat(server.mails()).hasSize(1);

        Socket notListening = servers.register(new Socket());
        notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        assertThat(failures(send(values.with(MailSection.SERVER, "127.0.0.1:" + notListening.getLocalPort()), MESSAGE)))
                .startsWith("Connect to the server: ");
    }

    @Test
    void givesUpOnAServerThatWaitsForTls() throws Exception {
        ConfigValues values = mail(smtp(Encryption.TLS), Encryption.STARTTLS);

        assertThat(failures(new MailDelivery(values, Duration.ofSeconds(1)).send(MESSAGE)))
                .startsWith("Read the greeting: no answer within 1 s; check that mail.encryption");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h1", "Büro"})
    void textStaysText(String name) throws Exception {
        SmtpServer server = smtp(Encryption.NONE);
        String text = name + "\r\nBcc: b@example.org\r\n.\r\nRSET =?UTF-8?Q?x?=";

        send(mail(server, Encryption.NONE), new Message("id", text, "{}"));

        MimeMessage mail = new MimeMessage(
                Session.getInstance(new Properties()),
                new ByteArrayInputStream(server.mails().get(0).getBytes(StandardCharsets.UTF_8)));
        assertThat(mail.getSubject()).isEqualTo("[Usher] " + name + "  Bcc: b@example.org  .  RSET = ?UTF-8?Q?x?=");
        assertThat(mail.getHeader("Bcc")).isNull();
        assertThat(server.commands()).containsExactly("EHLO", "MAIL", "RCPT", "DATA");
    }

    @Test
    void postsOnlyToATrustedWebhookAndNeverRepeatsItsUrl() throws Exception {
        ConfigValues values = webhook(smtp(Encryption.NONE));

        assertThat(failures(SiteWebhook.send(values.with(WebhookSection.CA), MESSAGE, OutboundProxy.DIRECT)))
                .startsWith("Start TLS: ")
                .doesNotContain("127.0.0.1", "s3cret");
        assertThat(failures(SiteWebhook.send(values, MESSAGE, OutboundProxy.DIRECT)))
                .isEmpty();
        assertThat(posted).containsExactly("/s3cret Bearer t0ken {\"id\":7}");
    }

    /** The bodies follow the services' documentation. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            teams       | /attachments/0/content/body/0/inlines/0/text | "Büro" <users/all>  | attachments type
            google-chat | /text                                        | "Büro" < users/all> | text
            discord     | /content                                     | "Büro" <users/all>  | allowed_mentions content
            """)
    void writesWhatAChatServiceShows(String format, String pointer, String shown, String fields) throws Exception {
        ConfigValues values = webhook(smtp(Encryption.NONE)).with(WebhookSection.FORMAT, format);

        SiteWebhook.send(values, new Message("id", "\"Büro\" <users/all>", "{}"), OutboundProxy.DIRECT);

        JsonObject body = new JsonObject(posted.get(0).substring(posted.get(0).indexOf('{')));
        assertThat(body.fieldNames()).containsExactlyInAnyOrder(fields.split(" "));
        assertThat(JsonPointer.from(pointer).queryJson(body)).isEqualTo(shown);
    }

    @Test
    void aTestSaysAcceptedOrShowsTheReasonWithoutTheSecrets() throws Exception {
        ConfigValues values = webhook(smtp(Encryption.NONE));
        status = 202;
        assertThat(SiteWebhook.send(values, MESSAGE, OutboundProxy.DIRECT)
                        .get(1)
                        .detail())
                .startsWith("accepted with status 202");

        status = 400;
        reply = "{\"message\":\n \"Unknown name \\\"id\\\" at /s3cret for t0ken\"}";
        Step refused = SiteWebhook.send(values, MESSAGE, OutboundProxy.DIRECT).get(1);

        assertThat(refused.problem()).contains("status 400; check webhook.format");
        assertThat(refused.detail()).contains("Unknown name").doesNotContain("s3cret", "t0ken", "\n");
        assertThat(WebhookBodies.neededAt(URI.create("https://a.b.environment.api.powerplatform.com:443/x")))
                .contains(WebhookSection.Format.TEAMS);
    }

    @Test
    void showsTheStatusWithWhichMicrosoft365RefusesPasswords() throws Exception {
        ConfigValues values = mail(smtp(Encryption.STARTTLS), Encryption.STARTTLS);

        assertThat(failures(send(values.with(MailSection.USER, SmtpServer.WITHOUT_PASSWORDS), MESSAGE)))
                .contains("status 535 5.7.139", "use a relay")
                .doesNotContain(SmtpServer.PASSWORD);
    }

    @Test
    void followsTheSiteAndRetriesOnlyTheTargetThatFailed() throws Exception {
        Receiver receiver = SiteTarget.toEach(targets);
        assertThat(receiver.tell(MESSAGE).orElseThrow()).startsWith("no target is set");
        assertThat(targets).noneMatch(SiteTarget::isSet);

        SmtpServer server = smtp(Encryption.NONE);
        site.put("mail", mail(server, Encryption.NONE));
        site.put("webhook", webhook(server));
        assertThat(targets).allMatch(SiteTarget::isSet);
        status = 503;
        assertThat(receiver.tell(MESSAGE)).contains("webhook: Post the message: status 503");
        status = 200;
        assertThat(receiver.tell(MESSAGE)).isEmpty();

        assertThat(posted).hasSize(2);
        assertThat(server.mails()).hasSize(1);
    }

    /** Validation does no I/O. */
    @Test
    void refusesSettingsThatWouldExposeASecret() throws Exception {
        ConfigValues mail = mail(smtp(Encryption.TLS), Encryption.TLS);
        assertThat(ConfigProblems.of(new MailSection(), mail)).isEmpty();
        assertThat(ConfigProblems.of(new MailSection(), mail.with(MailSection.ENCRYPTION, "none")))
                .containsOnlyKeys("mail.encryption");
        assertThat(ConfigProblems.of(new MailSection(), mail.with(MailSection.TO, "a@example.org> NOTIFY=NEVER")))
                .containsOnlyKeys("mail.to");

        ConfigValues hook = ConfigValues.NONE.with(WebhookSection.URL, "http://[::1]/s3cret");
        assertThat(ConfigProblems.of(new WebhookSection(), hook)).isEmpty();
        for (ConfigValues wrong : List.of(
                hook.with(WebhookSection.URL, "http://chat.invalid/s3cret"),
                hook.with(WebhookSection.URL, "https://[s3cret"),
                hook.with(WebhookSection.HEADERS, "s3cret"),
                hook.with(WebhookSection.HEADERS, "Host: s3cret"))) {
            assertThat(ConfigProblems.of(new WebhookSection(), wrong).values())
                    .hasSize(1)
                    .noneMatch(problem -> problem.contains("s3cret"));
        }
    }

    @Test
    void theRegularCheckFindsAWrongMailPasswordAndSendsNothing() throws Exception {
        SmtpServer server = smtp(Encryption.STARTTLS);
        ConfigValues values = mail(server, Encryption.STARTTLS);
        DeliveryHealth health = new DeliveryHealth(InstantSource.system());

        health.checkMailServer(values.with(MailSection.PASSWORD, "mistyped"));
        assertThat(Condition.texts(health.conditions()))
                .singleElement()
                .asString()
                .contains("mail: Authenticate: ");

        health.checkMailServer(values);
        assertThat(health.conditions()).isEmpty();
        assertThat(server.commands()).doesNotContain("MAIL");
    }

    private SmtpServer smtp(Encryption encryption) throws Exception {
        return servers.register(new SmtpServer(encryption, "127.0.0.1"));
    }

    private static ConfigValues mail(SmtpServer server, Encryption encryption) {
        ConfigValues values = ConfigValues.NONE
                .with(MailSection.SERVER, server.address())
                .with(MailSection.ENCRYPTION, encryption.name())
                .with(MailSection.CA, server.authority())
                .with(MailSection.FROM, "usher@example.org")
                .with(MailSection.TO, "a@example.org");
        return encryption == Encryption.NONE
                ? values
                : values.with(MailSection.USER, SmtpServer.USER).with(MailSection.PASSWORD, SmtpServer.PASSWORD);
    }

    /** Starts a webhook with the certificate of a mail server. */
    private ConfigValues webhook(SmtpServer identity) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(identity.tls()));
        server.createContext("/", exchange -> {
            posted.add(String.join(
                    " ",
                    exchange.getRequestURI().getPath(),
                    exchange.getRequestHeaders().getFirst("Authorization"),
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            exchange.sendResponseHeaders(status, reply.isEmpty() ? -1 : 0);
            if (!reply.isEmpty()) {
                exchange.getResponseBody().write(reply.getBytes(StandardCharsets.UTF_8));
            }
            exchange.close();
        });
        server.start();
        servers.register(() -> server.stop(0));
        return ConfigValues.NONE
                .with(
                        WebhookSection.URL,
                        "https://127.0.0.1:" + server.getAddress().getPort() + "/s3cret")
                .with(WebhookSection.HEADERS, "Authorization: Bearer t0ken\r\n\r\n")
                .with(WebhookSection.CA, identity.authority());
    }

    private static List<Step> send(ConfigValues values, Message message) {
        return new MailDelivery(values, Duration.ofSeconds(Receiver.SECONDS)).send(message);
    }

    private static String failures(List<Step> steps) {
        return steps.stream()
                .flatMap(step -> step.problem().map(problem -> step.title() + ": " + problem).stream())
                .collect(Collectors.joining("\n"));
    }
}
