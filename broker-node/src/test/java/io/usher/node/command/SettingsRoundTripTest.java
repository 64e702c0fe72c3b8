package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.settings.SettingsKind;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.AddHostRequest;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.ChangeSettingsRequest.Change;
import io.usher.proto.v1.Folder;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.NotificationRule;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.SettingsServiceGrpc;
import io.usher.proto.v1.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * For random settings that the API accepts: applying their export changes nothing, and gives another site the same.
 * {@code -Dusher.settings.seeds=N} tries more sites.
 */
class SettingsRoundTripTest {

    @TempDir
    private Path folder;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("usher.settings.seeds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anExportChangesNothingAndRecreatesTheSettings(long seed) throws IOException {
        try (SampleBroker first = upgraded();
                SampleBroker second = upgraded()) {
            try (RandomSite site = new RandomSite(first, new RandomSettings(seed))) {
                site.fill();
            }
            List<String> formats = seed % 2 == 0 ? List.of("yaml", "json") : List.of("json", "yaml");
            Path file = folder.resolve("site");
            for (String format : formats) {
                Files.writeString(file, usher(first, seed, "export", "-o", format));

                assertThat(usher(first, seed, "apply", "-f", file.toString(), "--prune"))
                        .as("seed %d as %s", seed, format)
                        .startsWith("Nothing to change");
            }
            usher(second, seed, "apply", "-f", file.toString());

            assertThat(settings(second)).as("seed %d", seed).isEqualTo(settings(first));
        }
    }

    static SampleBroker upgraded() throws IOException {
        SampleBroker broker = new SampleBroker();
        broker.commit(new RaiseFeatureLevel(FeatureLevel.highest()));
        return broker;
    }

    private static String usher(SampleBroker broker, long seed, String... arguments) {
        Run run = Run.in(Map.of("USHER_SERVER", broker.address()), arguments);
        // Random pools may have a minimum of running hosts without auto-power.
        assertThat(run.err().lines())
                .as("seed %d", seed)
                .allMatch(line -> line.matches("warning: .* have no effect without auto-power; .*"));
        assertThat(run.code()).isEqualTo(ExitCode.DONE);
        return run.out();
    }

    /** As the core has them, so that no part of the export is trusted. */
    private static List<String> settings(SampleBroker broker) {
        var view = broker.view();
        return Stream.of(
                        view.site().stream().map(site -> site.displayName() + site.settings() + site.branding()),
                        view.folders().stream().map(one -> one.id() + " " + one.settings()),
                        view.pools().stream().map(one -> one.id() + " " + one.description() + one.settings()),
                        view.resources().stream().map(one -> one.id() + " " + one.kind() + one.settings()),
                        view.schedules().stream().map(one -> one.id() + " " + one.settings()),
                        view.hosts().stream().map(one -> one.id() + " " + one.pool() + one.settings()),
                        view.notifications().rules().stream().map(one -> one.id() + " " + one.condition()),
                        view.roles().grants().stream().map(one -> one.identity() + " " + one.role()))
                .flatMap(lines -> lines)
                .toList();
    }

    /** Tries a random value for each setting of each object, and keeps those that the API accepts. */
    private static final class RandomSite implements AutoCloseable {
        private static final Set<Status.Code> REFUSALS = Set.of(
                Status.Code.INVALID_ARGUMENT,
                Status.Code.FAILED_PRECONDITION,
                Status.Code.NOT_FOUND,
                Status.Code.ALREADY_EXISTS);

        private final ManagedChannel channel;
        private final RandomSettings random;

        RandomSite(SampleBroker broker, RandomSettings random) {
            this.channel = Grpc.newChannelBuilder(broker.address(), InsecureChannelCredentials.create())
                    .build();
            this.random = random;
        }

        void fill() {
            vary(SettingsKind.SITE, Site.newBuilder().setName("site"));
            vary(SettingsKind.BRANDING, Branding.newBuilder().setName("branding"));
            for (String id : random.ids()) {
                make(change -> change.getCreatePoolBuilder().setPoolId(id).getPoolBuilder());
                make(change -> change.getCreateFolderBuilder().setFolderId(id).getFolderBuilder());
            }
            random.ids().stream()
                    .limit(3)
                    .forEach(id -> vary(SettingsKind.POOLS, Pool.newBuilder().setName("pools/" + id)));
            for (String id : Stream.generate(() -> random.oneOf(random.ids()))
                    .distinct()
                    .limit(4)
                    .toList()) {
                vary(SettingsKind.FOLDERS, Folder.newBuilder().setName("folders/" + id));
                resource(id);
                host(id);
                schedule(id);
                NotificationRule.Builder rule = NotificationRule.newBuilder();
                SettingsKind.NOTIFICATIONS.keys().forEach(key -> random.set(rule, key.field()));
                make(change -> change.getSetNotificationRuleBuilder().setRule(rule.setName("notificationRules/" + id)));
                make(change ->
                        change.getGrantRoleBuilder().setRole(Role.ROLE_ADMIN).setIdentity("cn:" + random.text()));
            }
        }

        private void resource(String id) {
            String command = random.oneOf(List.of("", random.text()));
            make(change -> change.getCreateResourceBuilder()
                    .setResourceId(id)
                    .getResourceBuilder()
                    .setKind(command.isEmpty() ? Resource.Kind.KIND_DESKTOP : Resource.Kind.KIND_APPLICATION)
                    .setCommandLine(command)
                    .addPools("pools/" + id));
            vary(SettingsKind.RESOURCES, Resource.newBuilder().setName("resources/" + id));
        }

        private void host(String id) {
            HostServiceGrpc.newBlockingStub(channel)
                    .addHost(AddHostRequest.newBuilder()
                            .setHostId(id)
                            .setHost(Host.newBuilder().setPool("pools/" + id).setAgentlessAddress(id + ":3389"))
                            .build());
            vary(SettingsKind.HOSTS, Host.newBuilder().setName("hosts/" + id));
        }

        private void schedule(String id) {
            Schedule.Builder schedule = Schedule.newBuilder().setPool("pools/office");
            random.set(
                    schedule,
                    SettingsKind.SCHEDULES
                            .keys()
                            .get(random.oneOf(List.of(1, 2)))
                            .field());
            schedule.addStepsBuilder().setAction(Schedule.Action.ACTION_MESSAGE).setText(random.text());
            make(change -> change.getCreateScheduleBuilder().setScheduleId(id).setSchedule(schedule));
            vary(SettingsKind.SCHEDULES, Schedule.newBuilder().setName("schedules/" + id));
        }

        private void vary(SettingsKind kind, Message.Builder object) {
            String noun = object.getDescriptorForType().getName().toLowerCase(Locale.ROOT);
            FieldDescriptor update = Change.getDescriptor().findFieldByName("update_" + noun);
            for (SettingKey key : kind.keys()) {
                // Lists are refused more often. An export leaves out whether a host is drained.
                int attempts = key.field().isRepeated() ? 6 : key.name().equals("logon-control") ? 0 : 1;
                boolean isAccepted = false;
                for (int i = 0; i < attempts && !isAccepted; i++) {
                    random.set(object, key.field());
                    FieldMask mask = FieldMask.newBuilder()
                            .addPaths(key.field().getName())
                            .build();
                    Message request = Change.newBuilder()
                            .newBuilderForField(update)
                            .setField(update.getMessageType().findFieldByName(noun), object.build())
                            .setField(update.getMessageType().findFieldByName("update_mask"), mask)
                            .build();
                    isAccepted = make(change -> change.setField(update, request));
                }
            }
        }

        /** Returns whether the API accepts it. */
        private boolean make(Consumer<Change.Builder> filler) {
            ChangeSettingsRequest.Builder request = ChangeSettingsRequest.newBuilder();
            filler.accept(request.addChangesBuilder());
            try {
                SettingsServiceGrpc.newBlockingStub(channel).changeSettings(request.build());
                return true;
            } catch (StatusRuntimeException e) {
                assertThat(e.getStatus().getCode()).as("%s for %s", e, request).isIn(REFUSALS);
                return false;
            }
        }

        @Override
        public void close() {
            channel.shutdownNow();
        }
    }
}
