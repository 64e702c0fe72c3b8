package io.usher.node.accessrecord;

import java.io.IOException;
import java.util.Optional;

/** The access record of another broker. */
@FunctionalInterface
public interface ExcerptSource {

    /**
     * Returns the earliest events that it has in a range of revisions; empty if it lacks the whole range. Blocks.
     *
     * @throws IOException when the broker does not answer
     */
    Optional<Excerpt> read(long first, long last) throws IOException;
}
