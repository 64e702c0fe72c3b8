package io.usher.core.state.encoding;

import io.usher.core.model.AddedLater;
import io.usher.core.model.StoredNames;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;

/**
 * A component of a record, ready to be read.
 *
 * @param addedLater whether it is marked {@link AddedLater}
 */
record RecordField(String name, Method accessor, boolean addedLater) {

    private static final Object[] NO_ARGUMENTS = {};

    /** Reflection builds the components anew at every request, which takes longer than deciding a command. */
    private static final ClassValue<List<RecordField>> OF_TYPE = new ClassValue<>() {
        @Override
        protected List<RecordField> computeValue(Class<?> type) {
            return Arrays.stream(type.getRecordComponents())
                    .map(RecordField::opened)
                    .toList();
        }
    };

    /** The fields of a record in order of declaration. */
    static List<RecordField> of(Record owner) {
        return OF_TYPE.get(owner.getClass());
    }

    private static RecordField opened(RecordComponent component) {
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        return new RecordField(StoredNames.of(component), accessor, component.isAnnotationPresent(AddedLater.class));
    }

    Object read(Record owner) {
        try {
            return accessor.invoke(owner, NO_ARGUMENTS);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("cannot read " + accessor, e);
        }
    }
}
