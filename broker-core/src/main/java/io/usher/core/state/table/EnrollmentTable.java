package io.usher.core.state.table;

import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The enrollments: one for the name of a machine, and one for each key of a person. */
public final class EnrollmentTable implements Enrollments {

    private final SortedMap<JoinPurpose, SortedMap<String, Enrollment>> byPurpose = new TreeMap<>();

    public EnrollmentTable() {
        Stream.of(JoinPurpose.values()).forEach(purpose -> byPurpose.put(purpose, new TreeMap<>()));
    }

    public void put(Enrollment enrollment) {
        rows(enrollment.purpose()).put(key(enrollment), enrollment);
    }

    public void remove(Enrollment enrollment) {
        rows(enrollment.purpose()).remove(key(enrollment));
    }

    /** A copy, in order of purpose, name and key. */
    public List<Enrollment> all() {
        return byPurpose.values().stream()
                .flatMap(rows -> rows.values().stream())
                .toList();
    }

    @Override
    public Collection<Enrollment> of(JoinPurpose purpose) {
        return Collections.unmodifiableCollection(rows(purpose).values());
    }

    @Override
    public Collection<Enrollment> of(JoinPurpose purpose, String name) {
        return Collections.unmodifiableCollection(
                rows(purpose).subMap(name + '\0', name + '\1').values());
    }

    private SortedMap<String, Enrollment> rows(JoinPurpose purpose) {
        return Objects.requireNonNull(byPurpose.get(purpose));
    }

    /** Names have no control characters. */
    private static String key(Enrollment enrollment) {
        String login = enrollment.purpose() == JoinPurpose.USER
                ? enrollment.keySha256().orElse("")
                : "";
        return enrollment.name() + '\0' + login;
    }
}
