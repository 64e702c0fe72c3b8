package io.usher.core.state.table;

import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import java.util.Collection;

/** Queries on the holders of certificates from the site's CA. */
public interface Enrollments {

    /** Live view of one kind, in order of name and key. */
    Collection<Enrollment> of(JoinPurpose purpose);

    /** Live view of the enrollment of a machine, or of the logins of a person. */
    Collection<Enrollment> of(JoinPurpose purpose, String name);
}
