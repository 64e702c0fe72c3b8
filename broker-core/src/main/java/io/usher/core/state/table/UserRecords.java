package io.usher.core.state.table;

import io.usher.core.model.LogPosition;
import io.usher.core.model.security.UserName;
import io.usher.core.model.security.UserRecord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Queries on a table of facts about users. It may contain expired records. */
public interface UserRecords<R extends UserRecord> {

    /** Live view of all, the oldest first. */
    Collection<R> all();

    Optional<R> find(LogPosition id);

    /** Those of a user in any spelling, the oldest first. */
    List<R> of(UserName user);

    /** The sum of {@link UserRecord#bytes}. */
    long bytes();
}
