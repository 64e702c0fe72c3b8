package io.usher.node.founding;

import java.util.Optional;
import java.util.UUID;

/** A disk that a broker finds again when it is started again. */
final class MemoryBallot implements Ballot {

    private final UUID storage;
    private final Optional<String> origin;
    private Optional<UUID> promised = Optional.empty();
    private boolean complete;

    MemoryBallot(UUID storage, Optional<String> origin) {
        this.storage = storage;
        this.origin = origin;
    }

    @Override
    public UUID storage() {
        return storage;
    }

    @Override
    public Optional<String> origin() {
        return origin;
    }

    @Override
    public Optional<UUID> promised() {
        return promised;
    }

    @Override
    public void promise(UUID group) {
        if (complete) {
            throw new IllegalStateException("a founded group is left for " + group);
        }
        promised = Optional.of(group);
    }

    @Override
    public void complete() {
        complete = true;
    }

    /** The group that it is founded for. */
    Optional<UUID> founded() {
        return promised.filter(group -> complete);
    }
}
