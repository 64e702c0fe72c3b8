package io.usher.node.command;

import com.google.protobuf.Message;
import io.usher.node.cli.schema.Changes;
import io.usher.node.cli.schema.SettingReader;
import io.usher.node.cli.settings.SettingsKind;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.AddHostRequest;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.ChangeSettingsRequest.Change;
import io.usher.proto.v1.Folder;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.NotificationRule;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.Site;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Tries a random value for each setting of each object, and keeps those that the API accepts. */
final class RandomSite implements AutoCloseable {
    private static final int ATTEMPTS = 30;

    private final SiteChanges site;
    private final RandomSettings random;
    private final Set<String> changed = new TreeSet<>();

    RandomSite(SampleBroker broker, RandomSettings random) {
        this.site = new SiteChanges(broker);
        this.random = random;
    }

    /**
     * Returns the fields that some object has with a value of its own, as Pool.method, and the calls without an object.
     */
    Set<String> changed() {
        return changed;
    }

    void fill() {
        vary(SettingsKind.SITE, Site.newBuilder().setName("site"));
        vary(SettingsKind.SECURITY, SecuritySettings.newBuilder().setName("securitySettings"));
        make(change -> change.getUpdateSiteConfigBuilder()
                .addChangesBuilder()
                .setKey("windows.domain")
                .addValues("corp.example"));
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
            rule(id);
            make(change -> change.getGrantRoleBuilder().setRole(Role.ROLE_ADMIN).setIdentity("cn:" + random.text()));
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

    private void rule(String id) {
        boolean isAccepted = false;
        for (int i = 0; i < ATTEMPTS && !isAccepted; i++) {
            NotificationRule.Builder rule = NotificationRule.newBuilder().setName("notificationRules/" + id);
            SettingsKind.NOTIFICATIONS.keys().forEach(key -> random.set(rule, key.field()));
            isAccepted = make(change -> change.getSetNotificationRuleBuilder().setRule(rule));
        }
    }

    private void host(String id) {
        HostServiceGrpc.newBlockingStub(site.channel())
                .addHost(AddHostRequest.newBuilder()
                        .setHostId(id)
                        .setHost(Host.newBuilder().setPool("pools/" + id).setAgentlessAddress(id + ":3389"))
                        .build());
        changed.add("Host.pool");
        vary(SettingsKind.HOSTS, Host.newBuilder().setName("hosts/" + id));
    }

    private void schedule(String id) {
        Schedule.Builder schedule = Schedule.newBuilder().setPool("pools/office");
        // The first recurs, and the others run once.
        random.set(
                schedule,
                SettingsKind.SCHEDULES
                        .keys()
                        .get(changed.contains("Schedule.recurrence") ? 1 : 2)
                        .field());
        schedule.addStepsBuilder().setAction(Schedule.Action.ACTION_MESSAGE).setText(random.text());
        make(change -> change.getCreateScheduleBuilder().setScheduleId(id).setSchedule(schedule));
        vary(SettingsKind.SCHEDULES, Schedule.newBuilder().setName("schedules/" + id));
    }

    /** Goes through the keys twice, because some values are valid only after a later key has changed. */
    private void vary(SettingsKind kind, Message.Builder named) {
        // An export leaves out whether a host is drained.
        List<SettingKey> keys = kind.keys().stream()
                .filter(key -> !key.name().equals("logon-control"))
                .toList();
        keys.forEach(key -> vary(named, key, 3));
        keys.stream().filter(key -> !changed.contains(name(key))).forEach(key -> vary(named, key, ATTEMPTS));
    }

    private void vary(Message.Builder named, SettingKey key, int attempts) {
        for (int i = 0; i < attempts; i++) {
            Message.Builder object = named.clone();
            random.set(object, key.field());
            boolean isNeeded = !changed.contains(name(key));
            if ((!isNeeded || hasOwnValue(object.build(), key))
                    && make(change -> change.mergeFrom(SiteChanges.update(
                            object.build(), List.of(key.field().getName()))))) {
                return;
            }
        }
    }

    /** Returns whether the API accepts it. */
    private boolean make(Consumer<Change.Builder> filler) {
        Change.Builder change = Change.newBuilder();
        filler.accept(change);
        if (site.refusal(change.build(), false).isPresent()) {
            return false;
        }
        Message request = Changes.request(change.build());
        changed.add(request.getDescriptorForType().getName().replace("Request", ""));
        request.getAllFields().values().stream()
                .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
                .filter(Message.class::isInstance)
                .map(Message.class::cast)
                .forEach(object -> SettingKey.of(object.getDescriptorForType()).stream()
                        .filter(key -> hasOwnValue(object, key))
                        .forEach(key -> changed.add(name(key))));
        return true;
    }

    private static boolean hasOwnValue(Message object, SettingKey key) {
        return SettingReader.isSet(object, key) && !key.valueIn(object).equals(key.unset());
    }

    private static String name(SettingKey key) {
        return key.field().getContainingType().getName() + "." + key.field().getName();
    }

    @Override
    public void close() {
        site.close();
    }
}
