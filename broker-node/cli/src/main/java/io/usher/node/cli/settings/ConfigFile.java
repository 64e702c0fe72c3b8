package io.usher.node.cli.settings;

import static io.usher.proto.v1.SiteConfigSetting.Type.TYPE_LIST;
import static io.usher.proto.v1.SiteConfigSetting.Type.TYPE_MULTILINE;

import com.google.common.collect.Maps;
import io.usher.node.cli.FileFailureText;
import io.usher.node.cli.siteconfig.ServedConfig;
import io.usher.node.cli.siteconfig.ValueText;
import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.RawValue;
import io.usher.node.siteconfig.section.UpgradeSection;
import io.usher.node.wire.AlwaysOn;
import io.usher.proto.v1.SiteConfigSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The section of settings files with the site's configuration. Its keys are dotted, nested, or both. */
final class ConfigFile {
    static final String SECTION = "config";
    private static final String FROM_FILE = "-file";

    private final ConfigErrors complaints;
    private final ConfigErrors warnings;
    private final Map<String, Given> given = new LinkedHashMap<>();
    private boolean isPresent;

    /** @param source the settings file, next to which a relative path begins */
    private record Given(RawValue value, boolean isPath, String source) {}

    ConfigFile(ConfigErrors complaints, ConfigErrors warnings) {
        this.warnings = warnings;
        this.complaints = complaints;
    }

    /** The section for an export. A secret has a placeholder, which keeps it when the file is applied. */
    static Map<String, Object> export(ServedConfig site) {
        Map<String, Object> section = new LinkedHashMap<>();
        site.settings().stream()
                .filter(SiteConfigSetting::getIsSet)
                .forEach(one -> section.put(one.getKey(), one.getSecret() ? ServedConfig.SECRET : exported(one)));
        return section;
    }

    private static Object exported(SiteConfigSetting setting) {
        return switch (setting.getType()) {
            case TYPE_LIST -> List.copyOf(setting.getValuesList());
            case TYPE_MULTILINE -> ValueText.normalized(setting.getValues(0));
            default -> setting.getValues(0);
        };
    }

    void read(String source, RawValue section) {
        if (section instanceof RawValue.Entries entries) {
            isPresent = true;
            entries.entries().forEach((key, value) -> add(source, key, value));
        } else if (!SettingsFile.isEmpty(section)) {
            complaints.add(section.place(), SECTION + ": expected keys with values");
        }
    }

    private void add(String source, String path, RawValue value) {
        if (value instanceof RawValue.Entries entries) {
            entries.entries().forEach((key, inner) -> add(source, path + "." + key, inner));
            return;
        }
        boolean isPath = path.endsWith(FROM_FILE);
        String key = isPath ? path.substring(0, path.length() - FROM_FILE.length()) : path;
        Given earlier = given.putIfAbsent(key, new Given(value, isPath, source));
        if (earlier != null) {
            complaints.add(
                    value.place(),
                    key + " is already given at " + earlier.value().place().text() + "; remove one");
        }
    }

    boolean isPresent() {
        return isPresent;
    }

    /** Where the files have each key. */
    Map<String, String> lines() {
        return Maps.transformValues(given, one -> one.value().place().text());
    }

    /** Returns the values that the files ask for, and complains about those that cannot be read. */
    Map<String, List<String>> values(ServedConfig site) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        given.forEach((key, one) -> {
            try {
                if (key.equals(UpgradeSection.CONDITIONS.name())
                        && text(one.value()).equalsIgnoreCase("false")) {
                    warnings.add(one.value().place(), AlwaysOn.notice(key));
                    return;
                }
                Optional<SiteConfigSetting> setting = site.find(key);
                if (setting.isPresent()) {
                    value(setting.get(), one).ifPresent(value -> values.put(key, value));
                } else if (!isEmptyHeading(site, key, one.value())) {
                    complaints.add(one.value().place(), "config: unknown key " + key + "; " + site.suggestion(key));
                }
            } catch (IllegalArgumentException e) {
                complaints.add(one.value().place(), key + ": " + e.getMessage());
            } catch (IOException e) {
                complaints.add(one.value().place(), key + FROM_FILE + ": " + FileFailureText.of(e));
            }
        });
        return values;
    }

    /** Everything below it is commented out. */
    private static boolean isEmptyHeading(ServedConfig site, String key, RawValue value) {
        return SettingsFile.isEmpty(value)
                && site.settings().stream().anyMatch(one -> one.getKey().startsWith(key + "."));
    }

    /** Returns nothing for a secret that stays as it is. */
    private static Optional<List<String>> value(SiteConfigSetting setting, Given one) throws IOException {
        String advice = "name a file with " + setting.getKey() + FROM_FILE;
        if (SettingsFile.isEmpty(one.value())) {
            return Optional.of(List.of());
        }
        if (one.isPath()) {
            return Optional.of(ValueText.read(setting, Path.of(one.source()).resolveSibling(text(one.value()))));
        }
        if (setting.getSecret()) {
            if (!text(one.value()).equals(ServedConfig.SECRET)) {
                throw new IllegalArgumentException("a secret does not belong in a settings file; " + advice);
            }
            if (!setting.getIsSet()) {
                throw new IllegalArgumentException("this site does not have the secret yet; " + advice);
            }
            return Optional.empty();
        }
        if (setting.getType() == TYPE_LIST && one.value() instanceof RawValue.Items list) {
            return Optional.of(list.items().stream().map(ConfigFile::text).toList());
        }
        String text = text(one.value());
        if (setting.getType() == TYPE_MULTILINE && !text.contains("\n")) {
            throw new IllegalArgumentException("expected the content of a file, found one line; " + advice);
        }
        return Optional.of(ValueText.split(setting, setting.getType() == TYPE_MULTILINE ? text + "\n" : text));
    }

    private static String text(RawValue value) {
        if (value instanceof RawValue.Scalar scalar) {
            return scalar.text();
        }
        throw new IllegalArgumentException("expected one value, found " + value.found());
    }
}
