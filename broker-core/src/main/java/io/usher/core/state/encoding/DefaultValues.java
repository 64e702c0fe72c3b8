package io.usher.core.state.encoding;

import io.usher.core.model.broker.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The default values of added components; see {@link io.usher.core.model.AddedLater}. */
final class DefaultValues {

    private static final List<Object> VALUES =
            List.of(Optional.empty(), OptionalInt.empty(), List.of(), false, 0, 0L, FeatureLevel.FIRST);

    private DefaultValues() {}

    /** Whether the value of an added component is its default. */
    static boolean is(Object value) {
        return "".equals(value) || isZero(value);
    }

    /** An empty text inside a record is no default: released digests may contain such records. */
    private static boolean isZero(Object value) {
        return VALUES.contains(value)
                || (value instanceof Record composite
                        && RecordField.of(composite).stream().allMatch(field -> isZero(field.read(composite))));
    }
}
