package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.usher.node.power.DriverSettings;
import io.usher.node.wire.ApplicationLists;
import io.usher.proto.v1.ApplicationAnswer.Entry;
import io.usher.proto.v1.ApplicationServiceGrpc;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.GetApplicationIconRequest;
import io.usher.proto.v1.InstalledApplication;
import io.usher.proto.v1.ListInstalledApplicationsRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.StoredCatalog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real brokers, of which only one has seen a clone. */
@Timeout(120)
class TemplateCatalogSharingTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final DriverSettings BROKEN =
            new DriverSettings("kvm", new DriverSettings.Script(List.of("/bin/false")), Duration.ofSeconds(5), 1);

    @TempDir
    private Path folder;

    @Test
    void theOthersStillListTheApplicationsOnceThatOneIsGone() throws Exception {
        try (FoundedSite site = FoundedSite.withLongTimeouts(folder).with(BROKEN)) {
            List<FoundedSite.Start> brokers = site.found("b1", "b2", "b3");
            FoundedSite.Start second = brokers.get(1);
            brokers.get(0).stop();
            await().atMost(LIMIT).until(() -> second.acknowledge("empty").isPresent());
            var _ = second.call(api -> PoolServiceGrpc.newBlockingStub(api)
                    .createPool(CreatePoolRequest.newBuilder()
                            .setPoolId("lab")
                            .setPool(Pool.newBuilder().setTemplate("kvm:v1").setMaxMachines(2))
                            .build()));
            storeCatalog(folder.resolve("b1"));

            // It begins with a state that lacks the pool.
            FoundedSite.Start first = site.start("b1", site.all("b1", "b2", "b3"), false);
            first.awaitStart();
            await().atMost(LIMIT).until(() -> !applications(second).isEmpty());
            first.stop();
            await().atMost(LIMIT).until(() -> second.acknowledge("empty").isPresent());

            GetApplicationIconRequest icon = GetApplicationIconRequest.newBuilder()
                    .setHost(applications(second).getFirst().getIconHost())
                    .setApplication("gimp")
                    .build();
            String url = second.call(api -> ApplicationServiceGrpc.newBlockingStub(api)
                    .getApplicationIcon(icon)
                    .getIcon());
            assertThat(url).isEqualTo("data:image/png;base64,iVBORw0KGgo=");
        }
    }

    private static List<InstalledApplication> applications(FoundedSite.Start broker) {
        return broker.call(api -> ApplicationServiceGrpc.newBlockingStub(api)
                .listInstalledApplications(ListInstalledApplicationsRequest.newBuilder()
                        .setPool("pools/lab")
                        .build())
                .getApplicationsList());
    }

    private static void storeCatalog(Path storage) throws IOException {
        Entry gimp = Entry.newBuilder()
                .setId("gimp")
                .setDisplayName("GIMP")
                .setCommandLine("gimp")
                .setHasIcon(true)
                .build();
        StoredCatalog.Builder catalog = StoredCatalog.newBuilder()
                .setPool("lab")
                .setTemplate("kvm:v1")
                .setRevision(1)
                .putIcons("gimp", ByteString.copyFrom(HexFormat.of().parseHex("89504e470d0a1a0a")));
        catalog.getListBuilder().addEntries(gimp).setDigest(ApplicationLists.digest(List.of(gimp)));
        String name = Hashing.sha256()
                .hashString("lab kvm:v1", StandardCharsets.UTF_8)
                .toString();
        Path directory = Files.createDirectories(storage.resolve("template-applications"));
        Files.write(directory.resolve(name), catalog.build().toByteArray());
    }
}
