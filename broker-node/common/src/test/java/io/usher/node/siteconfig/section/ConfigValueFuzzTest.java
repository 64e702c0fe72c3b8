package io.usher.node.siteconfig.section;

import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.testing.FuzzTarget;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** A text as the value of every key of the site's configuration. */
class ConfigValueFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() {
        return SiteSections.CATALOG.keys().stream()
                .flatMap(key -> key.exampleTexts().stream())
                .map(example -> example.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @Override
    protected boolean accepts(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        boolean isAccepted = false;
        for (ConfigSection section : SiteSections.CATALOG.sections()) {
            for (ConfigKey<?> key : section.keys()) {
                Map<String, String> problems = ConfigProblems.of(section, ConfigValues.NONE.with(key, text));
                isAccepted |= !problems.containsKey(key.name());
            }
        }
        return isAccepted;
    }
}
