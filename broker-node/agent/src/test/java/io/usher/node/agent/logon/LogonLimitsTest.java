package io.usher.node.agent.logon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.agent.session.ServerVerifier;
import io.usher.node.testing.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No user can use up what all logons to a host need. */
@Timeout(60)
class LogonLimitsTest {
    @TempDir
    private Path folder;

    @Test
    void anAccountHasFewOneTimePasswords() throws IOException {
        Path program = SourceTree.resolve("broker-node/src/main/dist/lib").resolve(PamRule.PROGRAM);
        Path pam = Files.writeString(folder.resolve("pam"), PamRule.of(program));
        OneTimePasswords passwords = new OneTimePasswords(folder.resolve("once"), pam, () -> Duration.ZERO);
        Optional<String> colleague = passwords.create("otto", "1-0");

        for (int launch = 0; launch < 20; launch++) {
            assertThat(passwords.create("vera", launch + "-0")).isPresent().isNotEqualTo(colleague);
        }

        assertThat(folder.resolve("once").toFile().list()).hasSize(OneTimePasswords.MAX_PER_ACCOUNT + 1);
    }

    @Test
    void aUserGetsOnlyAShareOfTheQueue() {
        LogonQueue queue = new LogonQueue("test", 32);
        CompletableFuture<String> slow = new CompletableFuture<>();
        List<CompletableFuture<Optional<String>>> flood = Stream.generate(
                        () -> queue.submit("vera", slow::join).toCompletableFuture())
                .limit(50)
                .toList();

        assertThat(queue.submit("otto", slow::join)).isNotDone();
        assertThat(flood).filteredOn(request -> !request.isDone()).hasSize(LogonQueue.MAX_PER_USER);

        slow.complete("done");
        flood.forEach(CompletableFuture::join);
        assertThat(queue.submit("vera", slow::join).toCompletableFuture().join())
                .contains("done");
    }

    @Test
    void theCertificateOfAUserWhoHasTakenThePortIsNotReported() throws IOException {
        try (TlsSessionHost impostor = new TlsSessionHost()) {
            SessionHostCertificate certificate = impostor.certificate(() -> Duration.ZERO, connection -> {
                throw new ServerVerifier.ImpostorException(3390, 1001);
            });
            assertThatThrownBy(certificate.sha256()::join).hasMessageContaining("uid 1001");
        }
    }
}
