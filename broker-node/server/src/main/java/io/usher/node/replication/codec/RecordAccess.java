package io.usher.node.replication.codec;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/** Reads the components of one record type and creates its instances. Numbers and booleans are boxed. Immutable. */
final class RecordAccess {

    private static final ClassValue<RecordAccess> BY_TYPE = new ClassValue<>() {
        @Override
        protected RecordAccess computeValue(Class<?> type) {
            try {
                return new RecordAccess(type);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot access the components of " + type, e);
            }
        }
    };

    private final MethodHandle[] accessors;
    private final MethodHandle constructor;

    private RecordAccess(Class<?> type) throws ReflectiveOperationException {
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        RecordComponent[] components = BindingRules.components(type);
        Class<?>[] types = new Class<?>[components.length];
        accessors = new MethodHandle[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            accessors[i] = lookup.unreflect(components[i].getAccessor()).asType(MethodType.genericMethodType(1));
        }
        constructor = lookup.findConstructor(type, MethodType.methodType(void.class, types))
                .asType(MethodType.genericMethodType(types.length))
                .asSpreader(Object[].class, types.length);
    }

    /** Returns the access to a record type, which is built on first use. */
    static RecordAccess of(Class<?> type) {
        return BY_TYPE.get(type);
    }

    /** Copies the components of a record into an array, from an index on. */
    void take(Object composite, Object[] values, int start) {
        try {
            for (int i = 0; i < accessors.length; i++) {
                values[start + i] = (Object) accessors[i].invokeExact(composite);
            }
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a record accessor threw a checked exception", e);
        }
    }

    /** Calls the canonical constructor with values of the array, from an index on. Passes on what it throws. */
    Object make(Object[] values, int start) {
        Object[] arguments = Arrays.copyOfRange(values, start, start + accessors.length);
        try {
            return (Object) constructor.invokeExact(arguments);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a record constructor threw a checked exception", e);
        }
    }
}
