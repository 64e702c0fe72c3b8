package io.usher.node.reference;

import static io.usher.node.reference.Markdown.code;
import static io.usher.node.reference.Markdown.codes;
import static io.usher.node.reference.Markdown.text;

import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.section.SiteSections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Generates {@code site-configuration.md} from the catalog. */
final class SiteConfigurationPage {
    private final Markdown page = new Markdown("Site configuration reference");

    String generate() {
        page.block("""
            The keys of `usher site config`. Those of the sections `site`, `security` and `branding` are in the
            [settings reference](settings.md#site), and those of `address` in
            [One address for the site](../availability.md).
            [Configure the site](../site-configuration.md) shows the command's use.""");
        for (ConfigSection section : SiteSections.CATALOG.sections()) {
            if (section.isHidden()) {
                continue;
            }
            String readers = section.readers().stream()
                    .sorted()
                    .map(reader -> reader.name().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(" and "));
            page.heading(2, section.title())
                    .block(text(section.help()) + "\nSection " + code(section.id()) + ", read by " + readers + ".")
                    .table(
                            List.of("Key", "Default", "Description"),
                            section.keys().stream()
                                    .map(SiteConfigurationPage::row)
                                    .toList());
        }
        return page.toString();
    }

    private static List<String> row(ConfigKey<?> key) {
        StringBuilder description = new StringBuilder(text(key.help()));
        if (key.defaultTexts().isEmpty() && !key.exampleTexts().isEmpty()) {
            description.append(" Example: " + code(String.join(",", key.exampleTexts())) + ".");
        }
        if (key.isSecret()) {
            description.append(" **Secret.**");
        }
        if (!key.boundKeys().isEmpty()) {
            description.append(" Give it again with a change of " + codes(key.boundKeys()) + ".");
        }
        return List.of(code(key.name()), codes(key.defaultTexts()), description.toString());
    }
}
