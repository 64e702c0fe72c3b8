package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.usher.core.Broker;
import io.usher.core.PolicyReplay;
import io.usher.core.command.CommandContext;
import io.usher.core.command.FoundSite;
import io.usher.core.command.RaiseFeatureLevel;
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
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a site of a released commit left opens whole: its store, a backup and its exported settings. That release's own
 * answers lie beside them. Once the site is raised to the highest level, the present commands must say all that stands
 * there, except for the differences that are named here, and may say more.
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

    private static final List<String> PROTECTIONS = List.of(
            "strict",
            "groupsFollowDomains",
            "restrictAuditors",
            "verifyAgentlessHosts",
            "preventLockouts",
            "closeTunnels");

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
        try (SampleBroker broker = new SampleBroker(newSite())) {
            // Templates name a power driver, and this broker's has another name.
            String settings = Files.readString(kept.file("settings.json")).replace("\"vm:", "\"kvm:");
            Path file = Files.writeString(folder.resolve("settings.json"), settings);

            Run copy = run(broker, "site copy-settings --from-file " + file);

            assertThat(copy.exit()).as(copy.err()).isZero();
            JsonElement written = JsonParser.parseString(settings);
            // The only thing in it that is the other site's own.
            written.getAsJsonObject().getAsJsonObject("site").remove("displayName");
            if (kept.level().covers(FeatureLevel.SITE_CONFIG)) {
                assertThat(copy.out()).contains("config/sign-in", "config/windows-exporter");
                written.getAsJsonObject().getAsJsonArray("config").asList().removeIf(KeptSiteTest::needsSecret);
            }
            if (copy.out().contains("securitySettings/access_record_retention_days")) {
                // A copy does not shorten it.
                written.getAsJsonObject()
                        .getAsJsonObject("securitySettings")
                        .addProperty("accessRecordRetentionDays", 400);
            }
            JsonElement copied =
                    JsonParser.parseString(run(broker, "site export-settings").out());
            assertThat(new JsonDifferences().compare("", written, copied).found())
                    .isEqualTo(protectionsTurnedOn("", written));
        }
    }

    @ParameterizedTest
    @MethodSource("io.usher.node.broker.KeptFiles#sinceLevel4")
    void theSettingsFileStillDescribesTheSite(KeptFiles kept) throws IOException {
        try (SampleBroker broker = new SampleBroker(kept.backup())) {
            raise(broker);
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

    private static StateImage newSite() {
        Broker core = Broker.empty();
        core.apply(
                new CommandContext(new LogPosition(1, 0), new LogTime(1), Optional.empty(), Optional.empty()),
                new FoundSite(new SiteId("other"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        return core.image();
    }

    /** As a broker does it, but at the time of the state. Returns the positions of the commands. */
    private static List<String> raise(SampleBroker broker) {
        List<String> positions = new ArrayList<>();
        for (FeatureLevel level : List.of(FeatureLevel.FLOOR, FeatureLevel.highest())) {
            if (!broker.view().featureLevel().covers(level)) {
                broker.commit(new RaiseFeatureLevel(level));
                positions.add(broker.view().applied().toString());
            }
        }
        assertThat(broker.view().featureLevel()).isEqualTo(FeatureLevel.highest());
        return positions;
    }

    private static void saysWhatTheReleaseSaid(KeptFiles kept, StateImage image, String digestFile) throws IOException {
        assertThat(PolicyReplay.digestOf(image))
                .isEqualTo(Files.readString(kept.file(digestFile)).strip());
        try (SampleBroker broker = new SampleBroker(image)) {
            List<String> raises = raise(broker);
            JsonDifferences differences = new JsonDifferences();
            for (String question : questionsOf(kept)) {
                Run run = run(broker, question + " -o json");
                assertThat(run.exit()).as(question + run.err()).isZero();
                JsonObject written =
                        kept.json(question.replace(' ', '-') + ".json").getAsJsonObject();
                // Of the answer, not of the site.
                written.remove("header");
                JsonObject present = JsonParser.parseString(run.out()).getAsJsonObject();
                if (question.equals("audit list")) {
                    removeEntries(present, raises);
                }
                differences.compare(question, written, present);
            }
            assertThat(differences.found()).isEqualTo(explainedByTheRaise(kept, raises));
        }
    }

    private static void removeEntries(JsonObject audit, List<String> positions) {
        audit.getAsJsonArray("entries")
                .asList()
                .removeIf(entry -> positions.contains(
                        entry.getAsJsonObject().get("position").getAsString()));
    }

    private static Map<String, String> explainedByTheRaise(KeptFiles kept, List<String> raises) throws IOException {
        Map<String, String> explained = new TreeMap<>();
        String etag = raises.get(raises.size() - 1);
        explained.put("site get/site/featureLevel", FeatureLevel.highest().toString());
        explained.put("site get/site/etag", etag);
        if (kept.level().covers(new FeatureLevel(4))) {
            JsonObject audit = kept.json("audit-list.json").getAsJsonObject();
            explained.put(
                    "audit list/totalSize",
                    Integer.toString(audit.get("totalSize").getAsInt() + raises.size()));
            explained.put("branding get/branding/etag", etag);
            explained.put("security get/securitySettings/etag", etag);
            explained.putAll(protectionsTurnedOn("security get", kept.json("security-get.json")));
        }
        if (kept == KeptFiles.RELEASE_E6B79FCB) {
            // The operator dora signs in with a host account, and keeps her role.
            explained.put("security get/securitySettings/hostAccountRoles", "true");
            // These clones have no machine, and the release made up an address for them.
            Stream.of(1, 2, 7).forEach(host -> explained.put("host list/hosts/" + host + "/endpoint", ""));
        }
        return explained;
    }

    private static Map<String, String> protectionsTurnedOn(String path, JsonElement written) {
        JsonObject security = written.getAsJsonObject().getAsJsonObject("securitySettings");
        return PROTECTIONS.stream()
                .filter(name -> security != null
                        && security.has(name)
                        && !security.get(name).getAsBoolean())
                .collect(Collectors.toMap(name -> path + "/securitySettings/" + name, name -> "true"));
    }

    private static List<String> questionsOf(KeptFiles kept) {
        List<String> questions = new ArrayList<>(QUESTIONS);
        if (kept.level().value() >= 3) {
            questions.addAll(QUESTIONS_SINCE_LEVEL_3);
        }
        if (kept.level().covers(new FeatureLevel(4))) {
            questions.addAll(QUESTIONS_SINCE_LEVEL_4);
        }
        if (kept.level().covers(new FeatureLevel(5))) {
            questions.addAll(QUESTIONS_SINCE_LEVEL_5);
        }
        return questions;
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
