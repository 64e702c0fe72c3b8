package io.usher.node.founding;

import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/** A broker's persistent record of the founding (initial bootstrap) of its site. */
public interface Ballot {

    /** Made up for this disk. */
    UUID storage();

    /** The backup that is on it to begin with. */
    Optional<String> origin();

    /** The Raft group that it has promised to found. */
    Optional<UUID> promised();

    /** Promises to found this group and no other; returns when that is on the disk. */
    void promise(UUID group) throws IOException;

    /** The group that was promised is founded, forever. */
    void complete() throws IOException;
}
