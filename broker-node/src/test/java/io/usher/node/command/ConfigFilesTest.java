package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.Branding;
import io.usher.core.model.broker.SiteConfig;
import io.usher.node.api.SampleConfig;
import io.usher.node.cli.ExitCode;
import io.usher.node.pki.Authority;
import io.usher.node.pki.PemFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The site's configuration and its branding in 'usher apply', 'usher export' and 'usher site copy-settings'. */
class ConfigFilesTest {
    private static final String SETTINGS = """
            site: {host-weight: 7}
            branding: {title: Example}
            config:
              windows.domain: corp.example
              sign-in:
                host-accounts: false
                oidc:
                directory:
                  servers: ['ldaps://dc1', 'ldaps://dc2']
                  base: dc=corp,dc=example
                  account: usher@corp.example
                  password-file: password
                  ca-file: ca.crt
            """;

    @TempDir
    private Path folder;

    private final SampleBroker site;

    ConfigFilesTest() throws IOException {
        site = new SampleBroker();
    }

    @BeforeEach
    void saveFilesAsOnWindows() throws IOException {
        Files.writeString(folder.resolve("password"), SampleConfig.PASSWORD + "\r\n", StandardCharsets.UTF_16);
        Authority ca = Authority.create("test", Instant.now(), Duration.ofDays(1));
        String pem = PemFiles.text(ca.credentials().certificate());
        Files.writeString(folder.resolve("ca.crt"), pem.replace("\n", "\r\n"));
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void neitherTheSameFileNorAnExportChangesAnything() throws IOException {
        assertThat(done(apply(site, SETTINGS))).contains("(new secret)").doesNotContain(SampleConfig.PASSWORD);

        assertThat(done(apply(site, SETTINGS))).startsWith("Nothing to change");
        for (String format : List.of("yaml", "json")) {
            String export = done(usher(site, "export", "-o", format));
            assertThat(export)
                    .contains("Example", "(secret)", "BEGIN CERTIFICATE")
                    .doesNotContain(SampleConfig.PASSWORD);
            assertThat(done(apply(site, export, "--prune"))).startsWith("Nothing to change");
        }
    }

    @Test
    void aNoticeOfSeveralLinesSurvivesAnExport() throws IOException {
        for (String notice : List.of("a\n\n  b: #c", "a \nb", " a\nb", "a\nb\n", "C:\\new\n\ud83d\ude00")) {
            done(usher(site, "branding", "update", "--sign-in-notice", notice));
            assertThat(done(apply(site, done(usher(site, "export", "branding")))))
                    .startsWith("Nothing to change");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "password-file: password|password: hunter2|:12: sign-in.directory.password: a secret does not belong",
                "password-file: password|password: (secret)|this site does not have the secret yet",
                "password-file: password|password-file: ca.crt|lines instead of one",
                "ca-file|ca|name a file with sign-in.directory.ca-file",
                "base:|bse:|did you mean sign-in.directory.base?",
                "ldaps://dc2|dc2|:9: config: sign-in.directory.servers: expected ldaps://HOST",
                "title: Example|color: blue|:2: branding: must be #",
            })
    void aMistakeChangesNothing(String right, String wrong, String message) throws IOException {
        Run run = apply(site, SETTINGS.replace(right, wrong));

        assertThat(run.err()).contains(message).doesNotContain("hunter2");
        assertUntouched();
    }

    @Test
    void aFailedTestChangesNothing() throws IOException {
        Files.writeString(folder.resolve("password"), "wrong");

        assertThat(apply(site, SETTINGS).err()).contains("the test of sign-in.directory failed");
        assertUntouched();
        done(apply(site, SETTINGS, "--skip-test"));
    }

    @Test
    void pruningAsksBeforeItUnsetsKeys() throws IOException {
        done(apply(site, SETTINGS));
        String less = "config: {windows.domain: corp.example}";

        assertThat(apply(site, less, "--prune").err()).contains("would delete sign-in.directory.servers");
        done(apply(site, less, "--prune", "--yes"));
        assertThat(keys(site)).containsExactly("sign-in.host-accounts", "windows.domain");
        assertThat(done(apply(site, less, "--prune", "--yes"))).contains("Nothing to change");
        assertThat(site.view().config().values("sign-in.host-accounts")).containsExactly("false");
    }

    @Test
    void aCopyLeavesOutWhatNeedsASecret() throws IOException {
        done(apply(site, SETTINGS));
        try (SampleBroker other = new SampleBroker()) {
            assertThat(copyTo(other)).contains("it needs the secret sign-in.directory.password");
            assertThat(keys(other)).containsExactly("windows.domain");
            assertThat(other.view().branding().title()).isEqualTo("Example");

            done(apply(other, SETTINGS.replace("dc=corp,", "")));
            copyTo(other);
            assertThat(done(usher(other, "export", "config"))).isEqualTo(done(usher(site, "export", "config")));
        }
    }

    @Test
    void aCopyKeepsTheHeadersOfAWebhookWhoseUrlItKeeps() throws IOException {
        Files.writeString(folder.resolve("url"), "https://127.0.0.1:9/hook");
        Files.writeString(folder.resolve("headers"), "Authorization: Bearer X");
        done(apply(site, "config: {webhook: {url-file: url}}"));
        try (SampleBroker other = new SampleBroker()) {
            done(apply(other, "config: {webhook: {url-file: url, headers-file: headers}}"));

            copyTo(other);

            assertThat(keys(other)).containsExactly("webhook.headers", "webhook.url");
        }
    }

    @Test
    void anObjectMayHaveTheNameOfASection() {
        done(usher(site, "pool", "create", "branding"));
        done(usher(site, "pool", "create", "config"));

        assertThat(done(usher(site, "export", "pool", "branding", "config", "-o", "name")))
                .isEqualTo("pools/branding\npools/config\n");
    }

    @Test
    void aRestoreWithoutKeysNamesTheSecretsThatItCannotDecrypt() throws IOException {
        done(apply(site, SETTINGS));
        String backup = folder.resolve("site.backup").toString();
        done(usher(site, "backup", "save", backup));

        Run run = usher(site, "backup", "restore", backup, "--broker-id=b1", "--storage-directory=" + folder + "/new");

        assertThat(run.err()).contains("the key that decrypts sign-in.directory.password is not restored");
    }

    private void assertUntouched() {
        assertThat(site.view().config()).isEqualTo(SiteConfig.NONE);
        assertThat(site.view().branding()).isEqualTo(Branding.NONE);
    }

    private static List<String> keys(SampleBroker broker) {
        return broker.view().config().differences(SiteConfig.NONE);
    }

    private String copyTo(SampleBroker other) throws IOException {
        Path file = Files.writeString(folder.resolve("export.json"), done(usher(site, "site", "export-settings")));
        return done(usher(other, "site", "copy-settings", "--from-file", file.toString()));
    }

    private Run apply(SampleBroker broker, String text, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("site.yaml"), text);
        List<String> arguments = new ArrayList<>(List.of("apply", "-f", file.toString()));
        arguments.addAll(List.of(options));
        return usher(broker, arguments.toArray(String[]::new));
    }

    private static Run usher(SampleBroker broker, String... arguments) {
        return Run.in(Map.of("USHER_SERVER", broker.address()), arguments);
    }

    private static String done(Run run) {
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        return run.out();
    }
}
