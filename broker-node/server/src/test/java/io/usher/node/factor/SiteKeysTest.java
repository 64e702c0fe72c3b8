package io.usher.node.factor;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.factor.Credential;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteKeysTest {

    @TempDir
    private Path folder;

    @Test
    void aKeySealsOnlyWhenAMajorityOfVotersHasIt() {
        SiteKeys alone = keys("b1", new Other(true, Optional.empty()), new Other(false, Optional.of(files("standby"))));
        assertThat(alone.forSealing().toCompletableFuture().join()).isEmpty();

        SiteKeys two = keys("b1", new Other(true, Optional.empty()), new Other(true, Optional.of(files("b2"))));
        SiteKey key = two.forSealing().toCompletableFuture().join().orElseThrow();
        assertThat(files("b2").find(key.id())).isPresent();
    }

    @Test
    void aNewBrokerFetchesTheKeyAndKeepsItPrivate() throws IOException {
        Credential sealed = files("b1").firstOrNew().seal(new byte[] {1, 2, 3});
        assertThat(keys("b2").find(sealed.keyId()).toCompletableFuture().join()).isEmpty();

        SiteKeys joined = keys("b2", new Other(true, Optional.of(files("b1"))));

        assertThat(joined.find(sealed.keyId())
                        .toCompletableFuture()
                        .join()
                        .orElseThrow()
                        .open(sealed))
                .containsExactly(1, 2, 3);
        assertThat(Files.getPosixFilePermissions(folder.resolve("b2/second-factor-keys/" + sealed.keyId() + ".key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    private SiteKeyFiles files(String broker) {
        return new SiteKeyFiles(folder.resolve(broker));
    }

    private SiteKeys keys(String broker, Other... others) {
        return new SiteKeys(files(broker), () -> List.of(others), Runnable::run);
    }

    /** @param files empty for a broker that is down */
    private record Other(boolean isVoter, Optional<SiteKeyFiles> files) implements SiteKeys.OtherBroker {
        @Override
        public CompletionStage<List<SiteKey>> exchange(List<SiteKey> keys) {
            files.ifPresent(own -> own.add(keys));
            return files.map(own -> CompletableFuture.completedFuture(own.all()))
                    .orElseGet(() -> CompletableFuture.failedFuture(new IOException("down")));
        }
    }
}
