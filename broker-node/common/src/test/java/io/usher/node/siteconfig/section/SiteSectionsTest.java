package io.usher.node.siteconfig.section;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigSection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The rules for declarations on which settings files and sealing rely. */
class SiteSectionsTest {

    @Test
    void aSettingsFileCanTellAllKeysApart() {
        List<String> names =
                SiteSections.CATALOG.keys().stream().map(ConfigKey::name).toList();

        assertThat(names).doesNotHaveDuplicates().noneMatch(name -> name.endsWith("-file"));
        names.forEach(name -> assertThat(names).noneMatch(other -> other.startsWith(name + ".")));
    }

    @Test
    void aSecretIsBoundOnlyToKeysOfItsSection() {
        for (ConfigSection section : SiteSections.CATALOG.sections()) {
            List<String> names = section.keys().stream().map(ConfigKey::name).toList();
            section.keys().forEach(key -> assertThat(key.boundKeys()).isSubsetOf(names));
        }
    }

    @Test
    void aDefaultIsShownAsItCanBeTyped() {
        for (ConfigKey<?> key : SiteSections.CATALOG.keys()) {
            Optional<?> expected = key.option().defaultValue();
            if (expected.isPresent()) {
                Object typed = key.parse(key.defaultTexts());
                assertThat(typed).as(key.name()).isEqualTo(expected.get());
            }
        }
    }

    @Test
    void anErrorDoesNotQuoteASecret() {
        assertThatThrownBy(() -> WebhookSection.URL.parse(List.of("ftp://chat.example/token")))
                .hasMessageStartingWith("expected an https URL")
                .hasMessageNotContaining("token");
    }
}
