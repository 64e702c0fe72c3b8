package io.usher.node.cli.siteconfig;

import com.google.protobuf.Message;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.IconText;
import io.usher.node.cli.schema.SettingHelp;
import io.usher.node.cli.schema.SettingReader;
import io.usher.node.cli.schema.SettingWriter;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.GetBrandingRequest;
import io.usher.proto.v1.GetClusterStatusRequest;
import io.usher.proto.v1.GetSecuritySettingsRequest;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.ReadConsistency;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SharedAddress;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.SiteConfigSection;
import io.usher.proto.v1.SiteConfigSetting;
import io.usher.proto.v1.SiteServiceGrpc;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An object that a site has once, which 'usher site config' presents as a section of the configuration. */
@SuppressWarnings("ImmutableEnumChecker") // Messages cannot be changed.
enum SiteObject {
    SITE("General", Site.newBuilder().setName("site").build()),
    SECURITY(
            "Security",
            SecuritySettings.newBuilder().setName("securitySettings").build()),
    BRANDING("Branding", Branding.newBuilder().setName("branding").build()),
    ADDRESS("Shared address", SharedAddress.getDefaultInstance());

    private final String title;
    private final Message empty;

    SiteObject(String title, Message empty) {
        this.title = title;
        this.empty = empty;
    }

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    Message empty() {
        return empty;
    }

    /** Whether a section, a key or a KEY=VALUE argument is about this object. */
    boolean isNamedBy(String argument) {
        return argument.equals(id()) || argument.startsWith(id() + ".");
    }

    static Optional<SiteObject> of(String argument) {
        return Stream.of(values()).filter(object -> object.isNamedBy(argument)).findFirst();
    }

    List<SettingKey> keys() {
        return SettingKey.of(empty.getDescriptorForType());
    }

    /** Also those that are always on. */
    List<SettingKey> acceptedKeys() {
        return SettingKey.accepted(empty.getDescriptorForType());
    }

    String nameOf(SettingKey key) {
        return id() + "." + key.name();
    }

    Message read(BrokerClient broker, ReadConsistency consistency) {
        return switch (this) {
            case SITE ->
                broker.call(
                                SiteServiceGrpc.getGetSiteMethod(),
                                GetSiteRequest.newBuilder()
                                        .setConsistency(consistency)
                                        .build())
                        .getSite();
            case SECURITY ->
                broker.call(
                                SiteServiceGrpc.getGetSecuritySettingsMethod(),
                                GetSecuritySettingsRequest.newBuilder()
                                        .setConsistency(consistency)
                                        .build())
                        .getSecuritySettings();
            case BRANDING ->
                broker.call(
                                SiteServiceGrpc.getGetBrandingMethod(),
                                GetBrandingRequest.newBuilder()
                                        .setConsistency(consistency)
                                        .build())
                        .getBranding();
            case ADDRESS ->
                broker.call(
                                ClusterServiceGrpc.getGetClusterStatusMethod(),
                                GetClusterStatusRequest.getDefaultInstance())
                        .getSharedAddress();
        };
    }

    SiteConfigSection section(Message object) {
        return SiteConfigSection.newBuilder()
                .setId(id())
                .setTitle(title)
                .addAllSettings(keys().stream().map(key -> setting(key, object)).toList())
                .build();
    }

    /** Lets commands name the keys that are always on. */
    SiteConfigSection hiddenSection(Message object) {
        return SiteConfigSection.newBuilder()
                .setHidden(true)
                .addAllSettings(acceptedKeys().stream()
                        .filter(SettingKey::isAlwaysOn)
                        .map(key -> setting(key, object))
                        .toList())
                .build();
    }

    private SiteConfigSetting setting(SettingKey key, Message object) {
        return SiteConfigSetting.newBuilder()
                .setKey(nameOf(key))
                .setLabel(key.declared().getLabel())
                .setHelp(SettingHelp.of(key))
                .setType(key.field().isRepeated() ? SiteConfigSetting.Type.TYPE_LIST : SiteConfigSetting.Type.TYPE_TEXT)
                .setIsSet(SettingReader.isSet(object, key))
                .addAllValues(texts(key, object))
                .addAllDefaultValues(written(key, SettingReader.defaultValue(key)))
                .build();
    }

    /** Returns the value of a key as it is typed; none if it has the default. */
    static List<String> texts(SettingKey key, Message object) {
        return SettingReader.isSet(object, key) ? written(key, key.valueIn(object)) : List.of();
    }

    private static List<String> written(SettingKey key, Object value) {
        if (value instanceof List<?>) {
            return SettingWriter.items(key, value).stream()
                    .map(item -> item.replaceFirst(": ", "="))
                    .toList();
        }
        return value.equals(key.unset()) && !(value instanceof Boolean)
                ? List.of()
                : List.of(IconText.readable(SettingWriter.text(key, value)));
    }
}
