package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.usher.core.Broker;
import io.usher.core.PolicyReplay;
import io.usher.core.command.CommandContext;
import io.usher.core.command.FoundSite;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.state.StateImage;
import io.usher.node.broker.KeptFiles;
import io.usher.node.broker.KeptSecrets;
import io.usher.node.cli.CommandEnvironment;
import io.usher.node.command.local.Backups;
import io.usher.node.command.local.ProcessStarters;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.StorageSettings;
import io.usher.node.replication.raft.StoredState;
import io.usher.node.replication.storage.SurvivingDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a site of a released commit left opens whole: its store, a backup and its exported settings. That release's own
 * answers lie beside them; the present commands must say all that stands there, and may say more.
 */
class KeptSiteTest {

    private static final List<String> QUESTIONS = List.of(
            "site get",
            "broker list",
            "role list",
            "folder list",
            "pool list",
            "resource list",
            "host list",
            "session list",
            "binding list",
            "schedule list",
            "notification rules",
            "notification list",
            "action list",
            "decision list",
            "queue list",
            "scaling list",
            "audit list");

    private static final List<String> QUESTIONS_SINCE_LEVEL_3 = List.of("token list", "pool usage");
    private static final List<String> QUESTIONS_SINCE_LEVEL_4 =
            List.of("security get", "branding get", "gateway list", "sign-in list", "second-factor list");
    private static final List<String> QUESTIONS_SINCE_LEVEL_5 = List.of("credential list");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void theStoreHoldsWhatWasWritten(KeptFiles kept) throws IOException {
        try (SurvivingDirectory directory = openStore(kept)) {
            StateImage image = StoredState.read(directory).image();

            assertThat(directory.snapshots().list().get(0).index())
                    .as("the newest snapshot, with commands behind it")
                    .isPositive()
                    .isLessThan(image.applied().index() - 5);
            saysWhatTheReleaseSaid(kept, image, "store-digest.txt");
        }
    }

    @ParameterizedTest
    @MethodSource("io.usher.node.broker.KeptFiles#sinceLevel5")
    void theKeyInTheStoreOpensItsSecrets(KeptFiles kept) throws IOException {
        try (SurvivingDirectory directory = openStore(kept)) {
            KeptSecrets.assertConfigOpens(StoredState.read(directory).image(), folder, kept.file("secrets"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void theBackupHoldsWhatWasWritten(KeptFiles kept) throws IOException {
        saysWhatTheReleaseSaid(kept, kept.backup(), "digest.txt");
    }

    @ParameterizedTest
    @EnumSource
    void theExportedSettingsMakeASiteLikeIt(KeptFiles kept) throws IOException {
        try (SampleBroker broker = new SampleBroker(newSite(levelOf(kept)))) {
            Run copy = run(broker, "site copy-settings --from-file " + kept.file("settings.json"));

            assertThat(copy.exit()).as(copy.err()).isZero();
            JsonElement written = kept.json("settings.json");
            // The only thing in it that is the other site's own.
            written.getAsJsonObject().getAsJsonObject("site").remove("displayName");
            if (kept.level().covers(FeatureLevel.SITE_CONFIG)) {
                assertThat(copy.out()).contains("config/sign-in", "config/windows-exporter");
                written.getAsJsonObject().getAsJsonArray("config").asList().removeIf(KeptSiteTest::needsSecret);
            }
            JsonElement copied =
                    JsonParser.parseString(run(broker, "site export-settings").out());
            assertThat(asFarAs(written, copied)).isEqualTo(written);
        }
    }

    @ParameterizedTest
    @MethodSource("io.usher.node.broker.KeptFiles#sinceLevel4")
    void theSettingsFileStillDescribesTheSite(KeptFiles kept) throws IOException {
        try (SampleBroker broker = new SampleBroker(kept.backup())) {
            String before = run(broker, "export").out();
            assertThat(run(broker, "resource delete vault --yes").exit()).isZero();
            if (kept.level().covers(FeatureLevel.SITE_CONFIG)) {
                Run unset = run(broker, "site config unset windows agentless-hosts");
                assertThat(unset.exit()).as(unset.err()).isZero();
            }

            Run apply = run(broker, "apply -f " + kept.file("settings.yaml"));

            assertThat(apply.exit()).as(apply.err()).isZero();
            assertThat(run(broker, "export").out()).contains("vault").isEqualTo(before);
        }
    }

    private SurvivingDirectory openStore(KeptFiles kept) throws IOException {
        kept.unpackStore(folder);
        Peer self = new Peer(new BrokerId("b1"), "127.0.0.1:17401", "127.0.0.1:17402");
        PeerGroup group = new PeerGroup(new SiteId("harbour"), self.id(), List.of(self), Optional.empty());
        return SurvivingDirectory.open(group, new StorageSettings(folder, false, 16L << 20));
    }

    /** An export has no secrets, so a copy leaves out the sections that need one. */
    private static boolean needsSecret(JsonElement setting) {
        String key = setting.getAsJsonObject().get("key").getAsString();
        return key.startsWith("sign-in.") || key.startsWith("windows-exporter.");
    }

    /** Settings of level 2 must also fit a site of level 1. */
    private static FeatureLevel levelOf(KeptFiles kept) {
        return kept == KeptFiles.RELEASE_513E58F ? FeatureLevel.FIRST : kept.level();
    }

    private static StateImage newSite(FeatureLevel level) {
        Broker core = Broker.empty();
        core.apply(
                new CommandContext(new LogPosition(1, 0), new LogTime(1), Optional.empty(), Optional.empty()),
                new FoundSite(new SiteId("other"), "", SiteSettings.DEFAULTS, level));
        return core.image();
    }

    private static void saysWhatTheReleaseSaid(KeptFiles kept, StateImage image, String digestFile) throws IOException {
        try (SampleBroker broker = new SampleBroker(image)) {
            for (String question : questionsOf(kept)) {
                Run run = run(broker, question + " -o json");
                assertThat(run.exit()).as(question + run.err()).isZero();
                JsonObject written =
                        kept.json(question.replace(' ', '-') + ".json").getAsJsonObject();
                // Of the answer, not of the site.
                written.remove("header");
                assertThat(asFarAs(written, JsonParser.parseString(run.out())))
                        .as(question)
                        .isEqualTo(written);
            }
        }
        assertThat(PolicyReplay.digestOf(image))
                .isEqualTo(Files.readString(kept.file(digestFile)).strip());
    }

    private static List<String> questionsOf(KeptFiles kept) {
        List<String> questions = new ArrayList<>(QUESTIONS);
        if (kept.level().covers(FeatureLevel.THIRD)) {
            questions.addAll(QUESTIONS_SINCE_LEVEL_3);
        }
        if (kept.level().covers(FeatureLevel.SECURITY)) {
            questions.addAll(QUESTIONS_SINCE_LEVEL_4);
        }
        if (kept.level().covers(FeatureLevel.CREDENTIALS)) {
            questions.addAll(QUESTIONS_SINCE_LEVEL_5);
        }
        return questions;
    }

    /** Leaves out of an answer what a later version added to its objects. */
    private static JsonElement asFarAs(JsonElement written, JsonElement present) {
        if (written.isJsonObject() && present.isJsonObject()) {
            JsonObject known = new JsonObject();
            present.getAsJsonObject().entrySet().stream()
                    .filter(field -> written.getAsJsonObject().has(field.getKey()))
                    .forEach(field -> known.add(
                            field.getKey(), asFarAs(written.getAsJsonObject().get(field.getKey()), field.getValue())));
            return known;
        }
        if (written.isJsonArray() && present.isJsonArray()) {
            JsonArray all = new JsonArray();
            for (int i = 0; i < present.getAsJsonArray().size(); i++) {
                JsonElement found = present.getAsJsonArray().get(i);
                all.add(
                        i < written.getAsJsonArray().size()
                                ? asFarAs(written.getAsJsonArray().get(i), found)
                                : found);
            }
            return all;
        }
        return present;
    }

    private static Run run(SampleBroker broker, String command) {
        ProcessStarters starters =
                new ProcessStarters(configs -> {}, config -> {}, config -> {}, Backups.ofThisBuild());
        CommandEnvironment surroundings = new CommandEnvironment(
                Map.of("USHER_SERVER", broker.address()),
                Clock.fixed(broker.now(), ZoneOffset.UTC),
                new Run.NoTerminal());
        return Run.in(surroundings, starters, command.split(" "));
    }
}
