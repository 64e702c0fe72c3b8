package io.usher.node.cli.report;

import io.usher.node.cli.option.WordConverter;
import io.usher.proto.v1.AccessEvent;
import io.usher.proto.v1.AccessEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Which kinds of events. */
final class KindOption {
    @Option(
            names = "--kind",
            paramLabel = "KIND",
            split = ",",
            converter = Kinds.class,
            completionCandidates = Kinds.class,
            description = "Only events of these kinds: ${COMPLETION-CANDIDATES}.")
    private List<Kind> kinds = new ArrayList<>();

    /** Reads a kind. */
    static final class Kinds extends WordConverter<AccessEvent.Kind> {
        Kinds() {
            super(AccessEvent.Kind.class);
        }
    }

    List<Kind> kinds() {
        return kinds;
    }
}
