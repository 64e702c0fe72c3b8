package io.usher.node.api;

import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads access.txt: a call, and who may make it. */
final class AccessFile {
    private AccessFile() {}

    /** Returns the cells as they are written. */
    static Map<String, Set<String>> read() throws IOException {
        return Resources.readLines(Resources.getResource(AccessFile.class, "access.txt"), StandardCharsets.UTF_8)
                .stream()
                .filter(line -> !line.startsWith("#") && !line.isBlank())
                .map(line -> List.of(line.split("\\s+")))
                .collect(Collectors.toMap(
                        words -> (words.get(0).startsWith("grpc.") ? "" : "usher.v1.") + words.get(0),
                        words -> Set.copyOf(words.subList(1, words.size()))));
    }

    /** The same without the stars. */
    static Map<String, Set<String>> roles() throws IOException {
        return Maps.transformValues(
                read(),
                cells -> cells.stream().map(cell -> cell.replace("*", "")).collect(Collectors.toSet()));
    }
}
