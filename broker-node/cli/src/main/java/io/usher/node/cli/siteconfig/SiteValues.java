package io.usher.node.cli.siteconfig;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import com.google.protobuf.util.FieldMaskUtil;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.schema.SettingReader;
import io.usher.node.config.option.RawValue;
import io.usher.node.siteconfig.section.UpgradeSection;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.ReadConsistency;
import io.usher.proto.v1.SharedAddress;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.SiteConfig;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.UserDomains;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * All site-wide values.
 *
 * @param keys those of the configuration and those of the objects
 * @param objects the present value of each object that was asked for
 */
record SiteValues(ServedConfig keys, Map<SiteObject, Message> objects) {

    /**
     * The change of one object.
     *
     * @param after the new value of each key that changes
     */
    record Update(SiteObject object, Message changed, FieldMask mask, Map<String, List<String>> after) {}

    /** @param isWanted any other object appears with its defaults, which spares its call */
    static SiteValues read(
            BrokerClient broker, SiteConfig config, ReadConsistency consistency, Predicate<SiteObject> isWanted) {
        Map<SiteObject, Message> objects = new EnumMap<>(SiteObject.class);
        SiteConfig.Builder all = config.toBuilder();
        for (SiteObject object : SiteObject.values()) {
            if (isWanted.test(object)) {
                objects.put(object, object.read(broker, consistency));
            }
            Message present = objects.getOrDefault(object, object.empty());
            all.addSections(object.section(present)).addSections(object.hiddenSection(present));
        }
        return new SiteValues(new ServedConfig(all.build()), objects);
    }

    /** Reads what a change with these arguments needs. */
    static SiteValues forChange(BrokerClient broker, List<String> arguments) {
        return read(
                broker,
                ServedConfig.read(broker).config(),
                ReadConsistency.READ_CONSISTENCY_UNSPECIFIED,
                object -> arguments.stream().anyMatch(object::isNamedBy));
    }

    /** Whether a change would turn off what is always on. */
    static boolean isIgnored(SiteConfigValue change) {
        boolean isAlwaysOn = change.getKey().equals(UpgradeSection.CONDITIONS.name())
                || SiteObject.of(change.getKey()).stream()
                        .anyMatch(object -> object.acceptedKeys().stream()
                                .anyMatch(key ->
                                        key.isAlwaysOn() && object.nameOf(key).equals(change.getKey())));
        return isAlwaysOn && String.join(",", change.getValuesList()).equalsIgnoreCase("false");
    }

    /** Returns the updates of the objects whose values really change. */
    List<Update> updates(List<SiteConfigValue> changes, Instant now) {
        return objects.entrySet().stream()
                .map(present ->
                        update(present.getKey(), present.getValue(), changes, new SettingReader(now, doubt -> {})))
                .filter(update -> !update.after().isEmpty())
                .toList();
    }

    private static Update update(
            SiteObject object, Message present, List<SiteConfigValue> changes, SettingReader reader) {
        Message.Builder changed = present.toBuilder();
        for (SettingKey key : object.acceptedKeys()) {
            List<SiteConfigValue> own = changes.stream()
                    .filter(change -> change.getKey().equals(object.nameOf(key)))
                    .toList();
            if (own.size() > 1) {
                throw refused(object.nameOf(key), "it is given twice", "remove one");
            }
            for (SiteConfigValue change : own) {
                changed.clearField(key.field());
                value(key, change, reader).ifPresent(value -> changed.setField(key.field(), value));
            }
        }
        if (changed instanceof Site.Builder site
                && site.getUserDomains() != UserDomains.USER_DOMAINS_KEEP
                && site.getUserDomains() != ((Site) present).getUserDomains()) {
            // Aliases exist only where domains are kept.
            site.clearDomainAliases();
        }
        FieldMask.Builder mask = FieldMask.newBuilder();
        Map<String, List<String>> after = new LinkedHashMap<>();
        Message result = changed.build();
        for (SettingKey key : object.acceptedKeys()) {
            if (!SettingReader.effectiveValue(result, key).equals(SettingReader.effectiveValue(present, key))) {
                mask.addPaths(key.field().getName());
                after.put(object.nameOf(key), SiteObject.texts(key, result));
            }
        }
        Message sent = result instanceof SharedAddress address
                ? address(address, changes, mask.getPathsList())
                : FieldMaskUtil.trim(mask.build(), result).toBuilder()
                        .mergeFrom(object.empty())
                        .build();
        return new Update(object, sent, mask.build(), after);
    }

    private static Optional<Object> value(SettingKey key, SiteConfigValue change, SettingReader reader) {
        try {
            return reader.read(key, String.join(",", change.getValuesList()))
                    .map(value -> SettingReader.withImage(key, value, Path::of));
        } catch (IllegalArgumentException e) {
            throw refused(
                    change.getKey(),
                    String.valueOf(e.getMessage()),
                    "see 'usher site config show " + change.getKey() + " -o wide'");
        }
    }

    /** An address is replaced as a whole, and a new one does not inherit the router id of the old one. */
    private static SharedAddress address(SharedAddress changed, List<SiteConfigValue> changes, List<String> fields) {
        SharedAddress.Builder address = changed.toBuilder().clearHolders().clearStandbys();
        if (fields.contains("virtual_ip") || fields.contains("load_balancer")) {
            SiteObject.ADDRESS.acceptedKeys().stream()
                    .filter(key -> changes.stream()
                            .noneMatch(change -> change.getKey().equals(SiteObject.ADDRESS.nameOf(key))))
                    .forEach(key -> address.clearField(key.field()));
        }
        return address.build();
    }

    private static CommandFailedException refused(String key, String why, String toDo) {
        return new CommandFailedException(ExitCode.USAGE, "cannot set " + key, RawValue.visible(why), toDo);
    }
}
