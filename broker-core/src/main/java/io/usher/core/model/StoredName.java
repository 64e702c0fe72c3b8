package io.usher.core.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The stored name of a record or component, where it differs from the Java name. Digests, retry fingerprints, audit
 * entries and metric labels contain stored names, and the codec finds the fields of the log by them, so a released one
 * never changes. {@code StoredNamesTest} compares them with the list in {@code stored-names.txt}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface StoredName {

    String value();
}
