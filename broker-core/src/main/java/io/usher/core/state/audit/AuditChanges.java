package io.usher.core.state.audit;

import io.usher.core.model.audit.AuditChange;
import io.usher.core.model.audit.Former;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.resource.Icon;
import io.usher.core.state.Limits;
import io.usher.core.state.encoding.RecordText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The changed fields of one audit entry, within its limits. */
final class AuditChanges {

    /** Room for a filter with 1,024 names of 60 characters. */
    private static final int MAX_TEXT = 65_536;

    private static final int MAX_TEXT_BELOW_LEVEL_7 = 200;

    /** Fields that change with every change carry no information. */
    private static final List<String> FOLLOWING = List.of("changed", "created", "configured", "begins", "versions");

    /** Larger former values are not kept, so their change cannot be reverted. */
    private static final int MAX_FORMER = 4_096;

    private final boolean keepsWholeValues;
    private final RecordText texts;
    private final List<AuditChange> changes = new ArrayList<>();
    private boolean hasMore;
    private Optional<Former> former = Optional.empty();

    AuditChanges(FeatureLevel level) {
        keepsWholeValues = level.covers(FeatureLevel.WHOLE_AUDIT_VALUES);
        texts = keepsWholeValues ? RecordText.QUOTED : RecordText.PLAIN;
    }

    List<AuditChange> all() {
        return changes;
    }

    boolean hasMore() {
        return hasMore;
    }

    Optional<Former> former() {
        return former;
    }

    String text(Record value) {
        return texts.text(value);
    }

    void differ(String object, Optional<? extends Record> old, Optional<? extends Record> now) {
        old.ifPresent(this::keep);
        Map<String, String> was = old.map(texts::fields).orElseGet(TreeMap::new);
        Map<String, String> is = now.map(texts::fields).orElseGet(TreeMap::new);
        Set<String> names = new LinkedHashSet<>(is.keySet());
        // Only a list of one kind can be empty, and records keep their order.
        names.addAll(was.keySet());
        for (String name : names) {
            if (!FOLLOWING.contains(name)) {
                add(object, name, was.getOrDefault(name, ""), is.getOrDefault(name, ""));
            }
        }
    }

    void keep(Record old) {
        if (former.isEmpty()
                && old instanceof Former known
                && RecordText.PLAIN.text(old).length() <= MAX_FORMER) {
            former = Optional.of(known);
        }
    }

    void add(String object, String field, String was, String is) {
        if (was.equals(is)) {
            return;
        }
        boolean isOneOfMany = !keepsWholeValues || object.startsWith("hosts/") || object.startsWith("sessions/");
        if (changes.size() >= (isOneOfMany ? Limits.AUDIT_CHANGES : Limits.AUDIT_SETTINGS)) {
            hasMore = true;
        } else {
            changes.add(new AuditChange(object, field, shown(field, was), shown(field, is)));
        }
    }

    private String shown(String field, String value) {
        return field.equals("settings.icon") || field.equals("logo") ? Icon.readable(value) : shortened(value);
    }

    private String shortened(String text) {
        int limit = keepsWholeValues ? MAX_TEXT : MAX_TEXT_BELOW_LEVEL_7;
        if (text.length() <= limit) {
            return text;
        }
        // A lone surrogate has no bytes in UTF-8.
        int end = Character.isHighSurrogate(text.charAt(limit - 1)) ? limit - 1 : limit;
        return text.substring(0, end) + "...";
    }
}
