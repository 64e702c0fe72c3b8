package io.usher.node.gateway.directory;

import java.util.List;

/**
 * A person whose password the directory has accepted.
 *
 * @param name as the directory spells it
 * @param groups names of all groups of the person, nested ones included, sorted
 */
public record Person(String name, List<String> groups) {
    public Person {
        groups = List.copyOf(groups);
    }
}
