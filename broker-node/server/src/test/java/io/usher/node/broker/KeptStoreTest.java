package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.offline.OfflineBackups;
import io.usher.node.replication.codec.SnapshotReader;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpgradeSiteRequest;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A broker goes on with the storage directory or backup that a released commit left, and raises its level. */
class KeptStoreTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void aBrokerStartsOnItAndServesWhatWasThere(KeptFiles kept) throws Exception {
        kept.unpackStore(directory.resolve("b1"));

        assertIsRaisedAndServesWhatWasThere(kept, harbour());
    }

    @ParameterizedTest
    @EnumSource
    void soDoesABrokerOnItsRestoredBackup(KeptFiles kept) throws Exception {
        ServerConfig config = harbour();
        OfflineBackups.restore(kept.file("site.backup"), 1, config);

        assertIsRaisedAndServesWhatWasThere(kept, config);
    }

    private static void assertIsRaisedAndServesWhatWasThere(KeptFiles kept, ServerConfig config) throws Exception {
        try (LoneBroker broker = LoneBroker.startServing(config)) {
            var site = SiteServiceGrpc.newBlockingStub(broker.api());
            assertThat(site.getSite(GetSiteRequest.getDefaultInstance())
                            .getSite()
                            .getFeatureLevel())
                    .isGreaterThanOrEqualTo(FeatureLevel.FLOOR.value());
            // The automatic raise waits for the release's agents until their hosts are lost.
            assertThat(site.upgradeSite(UpgradeSiteRequest.getDefaultInstance())
                            .getSite()
                            .getFeatureLevel())
                    .isEqualTo(FeatureLevel.highest().value());

            for (String kind : List.of("pool", "resource", "folder")) {
                String service = Character.toUpperCase(kind.charAt(0)) + kind.substring(1);
                String answer = broker.call("usher.v1." + service + "Service/List" + service + "s", "{}")
                        .body();
                assertThat(names(JsonParser.parseString(answer), kind + "s"))
                        .isNotEmpty()
                        .isEqualTo(names(kept.json(kind + "-list.json"), kind + "s"));
            }
        }
        Path saved = config.storage().directory().resolve("level-" + kept.level() + ".backup");
        try (InputStream backup = Files.newInputStream(saved)) {
            assertThat(SnapshotReader.readOfAnySite(backup).image().site().map(Site::featureLevel))
                    .as("the way back to the release")
                    .contains(kept.level());
        }
    }

    private ServerConfig harbour() throws Exception {
        ServerConfig base = LoneBroker.config(directory, LoneBroker.freePorts(), false);
        return new ServerConfig(
                "harbour",
                base.brokerId(),
                base.storage(),
                base.api(),
                base.security(),
                base.group(),
                base.election(),
                base.snapshots(),
                base.limits(),
                base.pingInterval(),
                base.monitoring(),
                base.notifications(),
                List.of(),
                base.logLevel());
    }

    private static List<String> names(JsonElement answer, String collection) {
        return answer.getAsJsonObject().getAsJsonArray(collection).asList().stream()
                .map(one -> one.getAsJsonObject().get("name").getAsString())
                .toList();
    }
}
