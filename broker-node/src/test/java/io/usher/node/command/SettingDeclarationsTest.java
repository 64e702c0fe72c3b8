package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.util.Durations;
import io.usher.node.cli.schema.SettingReader;
import io.usher.node.config.DurationText;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.CreateFolderRequest;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.Folder;
import io.usher.proto.v1.FolderServiceGrpc;
import io.usher.proto.v1.GetSecuritySettingsRequest;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.SiteServiceGrpc;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/** The core checks values without the declarations, so the brokers must be shown to agree with them. */
class SettingDeclarationsTest {

    /** Objects of the sample site, with values that leave room for the extremes of their other settings. */
    private static final List<Message> OBJECTS = List.of(
            Site.newBuilder()
                    .setName("site")
                    .setHostLease(Durations.fromSeconds(1))
                    .setLostAfter(Durations.fromHours(2))
                    .build(),
            SecuritySettings.newBuilder().setName("securitySettings").build(),
            Branding.newBuilder().setName("branding").build(),
            Pool.newBuilder().setName("pools/office").setScaleDownPercent(0).build(),
            Resource.newBuilder().setName("resources/writer").build(),
            Folder.newBuilder().setName("folders/writing").build(),
            Host.newBuilder().setName("hosts/h1").build());

    @Test
    void theBrokersAcceptTheDeclaredRangesAndNoMore() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        try (SampleBroker broker = new SampleBroker();
                SiteChanges site = new SiteChanges(broker)) {
            for (Message object : OBJECTS) {
                for (SettingKey key : SettingKey.of(object.getDescriptorForType())) {
                    Map.of(-1, key.declared().getMin(), 1, key.declared().getMax())
                            .forEach((outwards, limit) -> {
                                if (!limit.isEmpty() && !key.field().isRepeated()) {
                                    Object beyond = value(key, limit, outwards);
                                    softly.assertThat(refusal(site, object, key, value(key, limit, 0)))
                                            .as("%s at %s", key, limit)
                                            .isEmpty();
                                    // 0 stands for the default or the inherited value.
                                    softly.assertThat(refusal(site, object, key, beyond.equals(0) ? -1 : beyond))
                                            .as("%s beyond %s", key, limit)
                                            .hasValueSatisfying(text -> assertIsAbout(key, text));
                                }
                            });
                }
            }
        }
        softly.assertAll();
    }

    @Test
    void newObjectsHaveTheDeclaredDefaults() throws IOException {
        try (SampleBroker broker = new SampleBroker();
                SiteChanges changes = new SiteChanges(broker)) {
            SiteServiceGrpc.SiteServiceBlockingStub site = SiteServiceGrpc.newBlockingStub(changes.channel());
            Resource desktop = Resource.newBuilder()
                    .setKind(Resource.Kind.KIND_DESKTOP)
                    .addPools("pools/office")
                    .build();
            List<Message> created = List.of(
                    site.getSite(GetSiteRequest.getDefaultInstance()).getSite(),
                    site.getSecuritySettings(GetSecuritySettingsRequest.getDefaultInstance())
                            .getSecuritySettings(),
                    PoolServiceGrpc.newBlockingStub(changes.channel())
                            .createPool(CreatePoolRequest.newBuilder()
                                    .setPoolId("new")
                                    .build())
                            .getPool(),
                    FolderServiceGrpc.newBlockingStub(changes.channel())
                            .createFolder(CreateFolderRequest.newBuilder()
                                    .setFolderId("new")
                                    .build())
                            .getFolder(),
                    ResourceServiceGrpc.newBlockingStub(changes.channel())
                            .createResource(CreateResourceRequest.newBuilder()
                                    .setResourceId("new")
                                    .setResource(desktop)
                                    .build())
                            .getResource());

            for (Message object : created) {
                assertThat(SettingKey.of(object.getDescriptorForType()))
                        .filteredOn(
                                key -> !List.of("display-name", "kind", "pools").contains(key.name()))
                        .allSatisfy(key -> assertThat(key.valueIn(object)).isEqualTo(SettingReader.defaultValue(key)));
            }
        }
    }

    /** It names no other setting, and no span in seconds. */
    private static void assertIsAbout(SettingKey key, String refusal) {
        assertThat(refusal).contains("." + key.field().getName()).doesNotContainPattern("\\d s\\b|\\d{3}s|in seconds");
        assertThat(refusal.contains("linger")).isEqualTo(key.name().contains("linger"));
    }

    /** Returns a limit, or the value one step away from it. */
    private static Object value(SettingKey key, String limit, int step) {
        if (key.holds(Duration.getDescriptor())) {
            return Durations.fromMillis(DurationText.parse(limit).toMillis() + 1_000L * step);
        }
        int number = Integer.parseInt(limit) + step;
        return key.field().getJavaType() == FieldDescriptor.JavaType.STRING ? "a".repeat(number) : number;
    }

    private static Optional<String> refusal(SiteChanges site, Message object, SettingKey key, Object value) {
        Message changed = object.toBuilder().setField(key.field(), value).build();
        List<String> fields = changed.getAllFields().keySet().stream()
                .map(FieldDescriptor::getName)
                .filter(name -> !name.equals("name"))
                .toList();
        return site.refusal(
                SiteChanges.update(
                        changed,
                        Stream.concat(fields.stream(), Stream.of(key.field().getName()))
                                .distinct()
                                .toList()),
                true);
    }
}
