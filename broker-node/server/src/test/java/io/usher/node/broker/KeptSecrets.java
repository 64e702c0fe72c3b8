package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Broker;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.state.StateImage;
import io.usher.node.api.SampleConfig;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.SiteSections;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks the site configuration that a release stored. */
public final class KeptSecrets {

    private KeptSecrets() {}

    /**
     * Asserts that every stored key is still known and valid, and that the secrets open.
     *
     * @param storage the storage directory with the site keys
     * @param clearTexts a folder with the text that the release was given for each secret, named after its key
     */
    public static void assertConfigOpens(StateImage image, Path storage, Path clearTexts) throws IOException {
        SiteConfig config = Broker.restore(image).view().config();
        Map<String, List<String>> opened = open(image, storage);
        assertThat(opened.keySet())
                .containsExactlyElementsOf(
                        config.entries().stream().map(ConfigEntry::key).toList());

        Map<String, String> secrets = new TreeMap<>();
        opened.forEach((key, values) -> {
            if (config.find(key).orElseThrow().isSecret()) {
                secrets.put(key, String.join("\n", values).strip());
            }
        });
        assertThat(secrets).isNotEmpty().isEqualTo(read(clearTexts));
    }

    private static Map<String, List<String>> open(StateImage image, Path storage) {
        EventFeed feed = new EventFeed(FeedLimits.DEFAULTS, Runnable::run);
        ConfigStore store = SampleConfig.store(new LocalReplicatedBroker(feed, image), storage);
        Map<String, List<String>> opened = new TreeMap<>();
        for (ConfigSection section : SiteSections.CATALOG.sections()) {
            ConfigValues values = store.read(section).toCompletableFuture().join();
            assertThat(ConfigProblems.of(section, values)).as(section.id()).isEmpty();
            opened.putAll(values.texts());
        }
        return opened;
    }

    private static Map<String, String> read(Path folder) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                texts.put(file.getFileName().toString(), Files.readString(file).strip());
            }
        }
        return texts;
    }
}
