package io.usher.core.state.table;

import io.usher.core.model.LogPosition;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.security.UserRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A table of facts about users, in order of age and with an index by user. */
public final class UserTable<R extends UserRecord> implements UserRecords<R> {

    private final PagedTable<LogPosition, R> rows = new PagedTable<>(UserRecord::id);
    private final SortedMap<String, List<R>> byUser = new TreeMap<>();
    private NameForm names = NameForm.TO_THE_LETTER;
    private long bytes;

    /** Applies the site's current rule for equal names. */
    public void name(NameForm changed) {
        if (!changed.equals(names)) {
            names = changed;
            byUser.clear();
            rows.all().forEach(this::index);
        }
    }

    /** Adds a row that is younger than all others. */
    public void put(R row) {
        rows.put(row);
        index(row);
        bytes += row.bytes();
    }

    /** Replaces a row that is present with one of the same id and user. */
    public void replace(R row) {
        List<R> own = Objects.requireNonNull(byUser.get(names.user(row.user())));
        for (int i = 0; i < own.size(); i++) {
            if (own.get(i).id().equals(row.id())) {
                bytes += row.bytes() - own.set(i, row).bytes();
            }
        }
        rows.put(row);
    }

    private void index(R row) {
        byUser.computeIfAbsent(names.user(row.user()), user -> new ArrayList<>(1))
                .add(row);
    }

    /** Removes a row that is present, and returns it. */
    public R remove(LogPosition id) {
        R row = rows.remove(id).orElseThrow();
        byUser.computeIfPresent(names.user(row.user()), (user, own) -> {
            own.removeIf(other -> other.id().equals(id));
            return own.isEmpty() ? null : own;
        });
        bytes -= row.bytes();
        return row;
    }

    @Override
    public Collection<R> all() {
        return rows.all();
    }

    @Override
    public Optional<R> find(LogPosition id) {
        return rows.find(id);
    }

    @Override
    public List<R> of(UserName user) {
        return List.copyOf(byUser.getOrDefault(names.user(user), List.of()));
    }

    @Override
    public long bytes() {
        return bytes;
    }
}
