package io.usher.node.cli.report;

import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.AccessOmissions;
import io.usher.proto.v1.ResponseHeader;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Says once what a report may lack. For one thread. */
final class OmissionNotes {
    private final Consumer<String> note;
    private Set<String> said = Set.of();

    OmissionNotes(Consumer<String> note) {
        this.note = note;
    }

    void show(AccessOmissions omissions, ResponseHeader header) {
        Set<String> notes = new LinkedHashSet<>();
        omissions.getGapsList().forEach(gap -> notes.add(text(gap, header.getBroker())));
        for (String file : omissions.getDamagedFilesList()) {
            notes.add("Warning: events are missing: the file " + file + " of broker " + header.getBroker()
                    + " is damaged; ask another broker with --server");
        }
        notes.stream().filter(text -> !said.contains(text)).forEach(note);
        said = notes;
    }

    private static String text(AccessOmissions.Gap gap, String broker) {
        if (!gap.hasStartTime()) {
            return "Note: the access record begins at " + Wording.time(gap.getEndTime());
        }
        return "Warning: events may be missing from " + Wording.time(gap.getStartTime()) + " to "
                + Wording.time(gap.getEndTime()) + ": broker " + broker + " lacks revisions " + gap.getFirstRevision()
                + " to " + gap.getLastRevision();
    }
}
