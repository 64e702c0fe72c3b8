package io.usher.node.api.audit;

import io.usher.core.model.StoredNames;
import io.usher.core.model.audit.Former;
import io.usher.core.model.power.PowerPolicy;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Gives the fields that one change has changed their former values, and leaves all others as they are now. */
final class FieldRestore {

    private final Set<String> changed;
    private final List<String> conflicts = new ArrayList<>();

    /** @param changed the fields as the audit log names them, such as settings.method */
    FieldRestore(Collection<String> changed) {
        this.changed = new HashSet<>(changed);
    }

    /** The fields that have been changed again since. They have kept their present values. */
    List<String> conflicts() {
        return List.copyOf(conflicts);
    }

    /**
     * Returns the restored object.
     *
     * @throws IllegalArgumentException if the former values do not go with the present ones of other fields
     */
    Former restore(Former before, Former after, Former now) {
        return (Former) record("", before, after, now);
    }

    private Object record(String prefix, Object before, Object after, Object now) {
        RecordComponent[] components = now.getClass().getRecordComponents();
        Object[] values = new Object[components.length];
        try {
            for (int i = 0; i < components.length; i++) {
                Method read = components[i].getAccessor();
                String path = prefix + StoredNames.of(components[i]);
                values[i] = field(path, read.invoke(before), read.invoke(after), read.invoke(now));
            }
            Class<?>[] types =
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            return now.getClass().getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof IllegalArgumentException invalid
                    ? invalid
                    : new IllegalStateException("cannot copy " + now.getClass(), e);
        }
    }

    private Object field(String path, Object before, Object after, Object now) {
        if (!changed.contains(path)) {
            boolean hasChangedParts = changed.stream().anyMatch(field -> field.startsWith(path + "."));
            return hasChangedParts ? record(path + ".", before, after, now) : now;
        }
        if (before.equals(after) || before.equals(now)) {
            return now;
        }
        if (after.equals(now)) {
            return before;
        }
        if (path.equals("settings.power")) {
            // The audit log has all power settings of a pool as one field.
            Stream.of(PowerPolicy.class.getRecordComponents())
                    .forEach(part -> changed.add(path + "." + StoredNames.of(part)));
            return Optional.of(record(path + ".", power(before), power(after), power(now)));
        }
        conflicts.add(path);
        return now;
    }

    private static PowerPolicy power(Object field) {
        return ((Optional<?>) field).map(PowerPolicy.class::cast).orElse(PowerPolicy.DEFAULTS);
    }
}
