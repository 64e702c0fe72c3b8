package io.usher.core.model.resource;

import io.usher.core.model.Range;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.Label;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Which hosts may serve a resource, and which are preferred. A preference never prevents a session: the first one that
 * a host with a free seat meets narrows the choice, and where none does, all hosts that meet the requirements are
 * available.
 *
 * @param requiredLabels that a host must carry, all of them, at most 8, in order and with different keys
 * @param preferredLabels in order of preference, at most 8 different ones
 * @param preferClientZone whether hosts of the client's own zone come before all other preferences
 */
public record LabelPolicy(List<Label> requiredLabels, List<Label> preferredLabels, boolean preferClientZone) {

    /** Maximum labels that are required, and most that are preferred. */
    public static final int MAX_LABEL_SETS = 8;
    /** No requirements and no preferences. */
    public static final LabelPolicy NONE = new LabelPolicy(List.of(), List.of(), false);

    public LabelPolicy {
        Range.require("number of required labels", requiredLabels.size(), 0, MAX_LABEL_SETS);
        Range.require("number of preferred labels", preferredLabels.size(), 0, MAX_LABEL_SETS);
        requiredLabels = HostSettings.requireLabels(requiredLabels);
        preferredLabels = List.copyOf(preferredLabels);
        if (preferredLabels.stream().distinct().count() != preferredLabels.size()) {
            throw new IllegalArgumentException("preferred labels must be different, found " + preferredLabels);
        }
    }

    /** Whether there are neither requirements nor preferences. */
    public boolean isNone() {
        return requiredLabels.isEmpty() && preferredLabels.isEmpty() && !preferClientZone;
    }

    /**
     * The sets of labels to look for, the best first and the requirements alone last.
     *
     * @param zone of the client, where it is known
     */
    public List<List<Label>> labelSets(Optional<String> zone) {
        List<List<Label>> labelSets = new ArrayList<>();
        zone.filter(known -> preferClientZone)
                .map(known -> new Label(Label.ZONE, known))
                .ifPresent(label -> add(label, labelSets));
        preferredLabels.forEach(label -> add(label, labelSets));
        labelSets.add(requiredLabels);
        return labelSets;
    }

    /** A preference with a required key is left out: it is either redundant or impossible to meet. */
    private void add(Label preferred, List<List<Label>> labelSets) {
        if (requiredLabels.stream().noneMatch(label -> label.key().equals(preferred.key()))) {
            List<Label> all = new ArrayList<>(requiredLabels);
            all.add(preferred);
            all.sort(Label::compareTo);
            labelSets.add(List.copyOf(all));
        }
    }
}
