package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.condition.Problem;
import org.junit.jupiter.api.Test;

class OwnReplicaTest {

    private static final long MINIMUM = 512L << 20;

    @Test
    void warnsOfADiskThatIsTooFullToStartAgain() {
        assertThat(OwnReplica.diskWarning(MINIMUM - 1, MINIMUM).map(Problem::toString))
                .contains("it could not restart: its storage directory has 511 MiB left, and storage.minimum-free is"
                        + " 512 MiB; free some disk space");
        assertThat(OwnReplica.diskWarning(MINIMUM, MINIMUM)).isEmpty();
    }
}
