package io.usher.core.transcript;

import io.usher.core.model.session.Session;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;

/** Records by reflection, so that a new component shows in the transcripts by itself. */
final class Records {

    /** The JVM makes them anew for whoever asks, and histories ask a million times. */
    private static final ClassValue<List<Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
            return Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .toList();
        }
    };

    private Records() {}

    /** What a record consists of, in order. */
    static List<Object> values(Record owner) {
        return ACCESSORS.get(owner.getClass()).stream()
                .map(accessor -> read(owner, accessor))
                .toList();
    }

    static Object read(Record owner, RecordComponent component) {
        return read(owner, component.getAccessor());
    }

    private static Object read(Record owner, Method accessor) {
        try {
            Object value = accessor.invoke(owner);
            return value instanceof Session session ? session.parts() : value;
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("cannot read " + accessor + " of " + owner, e);
        }
    }

    static <T> T create(Class<T> type, List<Object> components) {
        Class<?>[] types = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            Constructor<T> constructor = type.getDeclaredConstructor(types);
            return constructor.newInstance(components.toArray());
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException("no such " + type.getSimpleName() + ": " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + type, e);
        }
    }

    /** Whether the type is a record that only gives a meaning to one value, as an identifier does. */
    static boolean isWrapper(Class<?> type) {
        return type.isRecord()
                && type.getRecordComponents().length == 1
                && type.getRecordComponents()[0].getType() != List.class;
    }
}
