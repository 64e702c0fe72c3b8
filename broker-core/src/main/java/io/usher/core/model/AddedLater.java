package io.usher.core.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a component of a record in the replicated state or of a command that releases before this feature level do not
 * have. While it has its default value, that is empty, false, 0, the first level or a record of such, it is left out of
 * digests, fingerprints and the audit: an older log then replays to the same ones. It must have its default at lower
 * levels; above the floor, a command that sets another value says so in {@code needs()}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface AddedLater {

    /** The first feature level at which the component may have another value. */
    int level();
}
