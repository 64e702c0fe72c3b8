package io.usher.it;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Workspace;
import io.usher.it.plant.Plant;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.GetClusterStatusRequest;
import io.usher.proto.v1.GetClusterStatusResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The latest release, whose commit {@code src/test/previous-release} names, and its sites. */
final class PreviousRelease {

    /** Of a site that was never raised since an early release. */
    static final FeatureLevel OLD_LEVEL = new FeatureLevel(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private PreviousRelease() {}

    /** Its build, run by the JVM of this process. */
    static Installation installation() throws IOException {
        Path root = Path.of(System.getProperty("usher.source"));
        String commit = Files.readString(root.resolve("integration-tests/src/test/previous-release"))
                .strip();
        Path home =
                root.resolve(".usher/releases").resolve(commit).toAbsolutePath().normalize();
        if (!Files.isDirectory(home)) {
            throw new IllegalStateException("release " + commit + " is not built; scripts/test builds it");
        }
        return new Installation(home, Installation.ofThisBuild().java());
    }

    /** Starts three of its brokers, with a site at {@link #OLD_LEVEL}, which is not strict. */
    static TestCluster oldSite(Workspace folder) throws IOException {
        TestCluster cluster = folder.start(
                TestCluster.aCluster().withBrokers(3).from(installation()).withJvmOptions(Plant.OLD_SITE.jvmOption()));
        awaitLevel(cluster, cluster.awaitPrimary(), OLD_LEVEL);
        return cluster;
    }

    static void awaitLevel(TestCluster cluster, ServerProcess broker, FeatureLevel level) {
        cluster.statusOf(broker);
        Waiting.until(
                "feature level " + level + " at " + broker,
                TIMEOUT,
                () -> status(cluster, broker).getFeatureLevel() == level.value());
    }

    static GetClusterStatusResponse status(TestCluster cluster, ServerProcess asked) {
        return cluster.client()
                .once(
                        asked.id(),
                        ClusterServiceGrpc.getGetClusterStatusMethod(),
                        GetClusterStatusRequest.getDefaultInstance(),
                        TIMEOUT.toNanos());
    }
}
