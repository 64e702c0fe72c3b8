package io.usher.node.gateway.directory;

import java.util.List;

/**
 * A person whose password the directory has accepted.
 *
 * @param name as the directory spells it
 * @param id stays the same when the entry is renamed; empty if the directory shows none
 * @param groups names of all groups of the person, nested ones included, sorted
 */
public record Person(String name, String id, List<String> groups) {
    public Person {
        groups = List.copyOf(groups);
    }
}
