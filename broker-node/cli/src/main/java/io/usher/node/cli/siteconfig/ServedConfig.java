package io.usher.node.cli.siteconfig;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.config.option.RawValue;
import io.usher.node.config.option.SpellingSuggestions;
import io.usher.proto.v1.GetSiteConfigRequest;
import io.usher.proto.v1.SiteConfig;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigSetting;
import io.usher.proto.v1.SiteConfigValue;
import java.util.List;
import java.util.Optional;

/** The site's configuration as a broker describes it. */
public record ServedConfig(SiteConfig config) {
    /** Stands for a secret that is set. */
    public static final String SECRET = "(secret)";

    /** Reads the current one. */
    public static ServedConfig read(BrokerClient broker) {
        return new ServedConfig(
                broker.call(SiteConfigServiceGrpc.getGetSiteConfigMethod(), GetSiteConfigRequest.getDefaultInstance())
                        .getConfig());
    }

    /** The keys of all sections that are shown. */
    public List<SiteConfigSetting> settings() {
        return config.getSectionsList().stream()
                .filter(section -> !section.getHidden())
                .flatMap(section -> section.getSettingsList().stream())
                .toList();
    }

    /** Also finds a hidden key. */
    public Optional<SiteConfigSetting> find(String key) {
        return config.getSectionsList().stream()
                .flatMap(section -> section.getSettingsList().stream())
                .filter(one -> one.getKey().equals(key))
                .findFirst();
    }

    /** The key of that name, or else all keys of that section or with that prefix; throws if there are none. */
    List<SiteConfigSetting> matching(String name) {
        List<SiteConfigSetting> found = find(name)
                .map(List::of)
                .orElseGet(() -> config.getSectionsList().stream()
                        .filter(section -> !section.getHidden())
                        .flatMap(section -> section.getSettingsList().stream()
                                .filter(one -> section.getId().equals(name)
                                        || one.getKey().startsWith(name + ".")))
                        .toList());
        if (found.isEmpty()) {
            throw unknown(name);
        }
        return found;
    }

    CommandFailedException unknown(String name) {
        return new CommandFailedException(
                ExitCode.USAGE, "cannot use " + RawValue.visible(name), "there is no such key", suggestion(name));
    }

    /** What to do about a name that is no key. */
    public String suggestion(String name) {
        List<String> keys = settings().stream().map(SiteConfigSetting::getKey).toList();
        return SpellingSuggestions.closest(name, keys)
                .map(key -> "did you mean " + key + "?")
                .orElse("see 'usher site config show --all'");
    }

    /** The current value of a key on one line. */
    public static String shown(SiteConfigSetting setting) {
        return setting.getSecret() && setting.getIsSet() ? SECRET : shown(setting, setting.getValuesList());
    }

    /** A value of a key on one line, unless it is secret. */
    public static String shown(SiteConfigSetting setting, List<String> values) {
        if (setting.getSecret() && !values.isEmpty()) {
            return "(new secret)";
        }
        String text = String.join(", ", values).strip();
        long lines = text.lines().count();
        return lines > 1 ? "(" + lines + " lines)" : text;
    }

    /** A change of a key; without values it unsets the key. */
    public static SiteConfigValue change(SiteConfigSetting setting, List<String> values) {
        return SiteConfigValue.newBuilder()
                .setKey(setting.getKey())
                .addAllValues(values)
                .build();
    }
}
