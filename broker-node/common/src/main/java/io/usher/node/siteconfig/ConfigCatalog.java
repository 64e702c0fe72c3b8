package io.usher.node.siteconfig;

import java.util.List;
import java.util.Optional;

/** The declared sections and their keys. */
public record ConfigCatalog(List<ConfigSection> sections) {

    public ConfigCatalog {
        sections = List.copyOf(sections);
    }

    public Optional<ConfigSection> section(String id) {
        return sections.stream().filter(section -> section.id().equals(id)).findFirst();
    }

    /** The keys of all sections. */
    public List<ConfigKey<?>> keys() {
        return sections.stream().flatMap(section -> section.keys().stream()).toList();
    }

    /** Returns the label of a key after the title of its section, such as "Directory: Servers". */
    public Optional<String> label(String name) {
        return sections.stream()
                .flatMap(section -> section.keys().stream()
                        .filter(key -> key.name().equals(name))
                        .map(key -> section.title() + ": " + key.field().label()))
                .findFirst();
    }
}
