package io.usher.core.model;

import java.lang.reflect.RecordComponent;

/** Looks up the {@link StoredName} of a type or component. Without the annotation it is the Java name. */
public final class StoredNames {

    /** Cached, since a digest asks once for each record in the state. */
    private static final ClassValue<String> OF_TYPE = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            StoredName stored = type.getAnnotation(StoredName.class);
            return stored == null ? type.getSimpleName() : stored.value();
        }
    };

    private StoredNames() {}

    public static String of(Class<?> type) {
        return OF_TYPE.get(type);
    }

    public static String of(RecordComponent component) {
        StoredName stored = component.getAnnotation(StoredName.class);
        return stored == null ? component.getName() : stored.value();
    }
}
