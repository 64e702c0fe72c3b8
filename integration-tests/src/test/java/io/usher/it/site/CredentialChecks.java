package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.usher.client.SiteClient;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.RenewCertificateRequest;
import io.usher.proto.v1.WatchHostsRequest;
import io.usher.testing.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Programs use the files of 'usher credential', and lose access when they should. */
record CredentialChecks(SetUpSite site) {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Runs 'usher credential', which writes to a directory on the program's machine. */
    TlsDirectory issue(String arguments, String directory) throws Exception {
        Path out = site.machine("program").root().resolve(directory);
        site.usher("credential " + arguments + " --out " + out);
        return new TlsDirectory(out);
    }

    private String api() throws IOException {
        return site.machine("m1").address() + ":7400";
    }

    private SiteClient client(TlsDirectory files) throws IOException {
        return SiteClient.to(api())
                .tls(files.authority(), files.clientCertificate(), files.clientKey())
                .timeout(TIMEOUT)
                .build();
    }

    /** Runs a command with the files of a credential, and returns its output. */
    String run(TlsDirectory files, String command) throws Exception {
        return site.machine("program")
                .attempt(command + " --server " + api() + " --ca " + files.authority() + " --cert "
                        + files.clientCertificate() + " --key " + files.clientKey())
                .output();
    }

    void theOldKeyEndsWithTheOverlapAndAllEndWithARevocation() throws Exception {
        TlsDirectory first = issue("create sync --role auditor --for 400d", "first");
        assertThat(PemFiles.readCertificates(first.clientCertificate()).get(0).getNotAfter())
                .isAfter(Instant.now().plus(Duration.ofDays(399)));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(first.clientKey())))
                .isEqualTo("rw-------");
        issue("rotate sync", "lost");
        try (SiteClient old = client(first)) {
            Future<?> oldWatch = watch(old);
            TlsDirectory next = issue("rotate sync --overlap 2s", "next");
            try (SiteClient current = client(next)) {
                Future<?> watch = watch(current);

                assertThatThrownBy(() -> oldWatch.get(1, TimeUnit.MINUTES)).hasMessageContaining("has been replaced");
                assertThat(run(first, "pool list")).contains("has been replaced");
                assertThat(watch.isDone()).isFalse();

                site.usher("credential revoke sync --yes");
                assertThat(run(next, "pool list")).contains("has been revoked");
                assertThatThrownBy(() -> watch.get(1, TimeUnit.MINUTES)).hasMessageContaining("has been revoked");
            }
        }
    }

    /** Returns when the stream has delivered its first message. */
    private static Future<?> watch(SiteClient client) throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        FutureTask<Boolean> watch = new FutureTask<>(
                () -> client.watch(
                        HostServiceGrpc.getWatchHostsMethod(),
                        WatchHostsRequest.getDefaultInstance(),
                        message -> begun.countDown()),
                true);
        new Thread(watch, "watch").start();
        assertThat(begun.await(1, TimeUnit.MINUTES)).as("%s", watch).isTrue();
        return watch;
    }

    void aCredentialHasOneRoleAndCannotExtendItself() throws Exception {
        // The role table makes cn:admin an administrator.
        assertThat(run(issue("create admin --role auditor", "namesake"), "pool create more"))
                .contains("PERMISSION_DENIED", "credential:admin with role auditor");
        TlsDirectory files = issue("create deploy --role admin", "deploy");
        assertThat(run(files, "token create host --pool office --dry-run")).contains("this was a dry run");
        for (String command : List.of(
                "credential rotate deploy --out " + files.path(),
                "credential create another --role admin --out " + files.path().resolve("another"),
                "token create user admin",
                "token create broker",
                "console --url https://" + site.portal("m1"))) {
            assertThat(run(files, command)).as(command).contains("cannot extend its own access");
        }
        RenewCertificateRequest renewal = RenewCertificateRequest.newBuilder()
                .setCertificateRequest(ByteString.copyFrom(CertificateRequest.of(OwnKeys.in(files.clientKey()))))
                .build();
        try (SiteClient client = client(files)) {
            assertThatThrownBy(() -> client.call(EnrollmentServiceGrpc.getRenewCertificateMethod(), renewal))
                    .hasMessageContaining("cannot extend its own access");
        }
        site.usher("credential revoke admin --yes");
        site.usher("credential revoke deploy --yes");
    }

    static boolean hasPrometheus() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "prometheus")));
    }

    void prometheusScrapesUntilItsCredentialIsRevoked() throws Exception {
        Path files = issue("create prometheus --prometheus", "usher-prometheus").path();
        Path configuration = Files.writeString(
                files.resolveSibling("prometheus.yml"),
                "global: {scrape_interval: 2s}\n" + Files.readString(files.resolve("scrape-config.yml")));
        String web = "127.0.0.1:" + FreePorts.next(1);
        Process prometheus = new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + configuration,
                        "--web.listen-address=" + web,
                        "--storage.tsdb.path=" + files.resolveSibling("data"))
                .redirectErrorStream(true)
                .redirectOutput(files.resolveSibling("prometheus.log").toFile())
                .start();
        try {
            awaitAnswer(web, "query?query=usher_broker", "\"site\":\"bremen\"");
            // Only a scrape with the new key can see this call.
            issue("rotate prometheus --overlap 0s", "usher-prometheus");
            site.usher("credential list");
            awaitAnswer(web, "label/method/values", "ListCredentials");

            site.usher("credential revoke prometheus --yes");
            awaitAnswer(web, "targets", "403 Forbidden");
            site.usher("site config unset monitoring");
            awaitAnswer(web, "targets", "connection refused");
        } finally {
            prometheus.destroyForcibly().waitFor();
        }
    }

    private static void awaitAnswer(String web, String path, String expected) {
        HttpClient http = HttpClient.newHttpClient();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + web + "/api/v1/" + path))
                .build();
        await().atMost(TIMEOUT)
                .ignoreException(ConnectException.class)
                .untilAsserted(() -> assertThat(
                                http.send(request, BodyHandlers.ofString()).body())
                        .contains(expected));
    }
}
