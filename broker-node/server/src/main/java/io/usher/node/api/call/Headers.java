package io.usher.node.api.call;

import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.node.api.mapping.Times;
import io.usher.node.replication.Committed;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.ResponseHeader;
import java.util.function.LongSupplier;

/** Builds the response header, the first field of every response. Thread-safe. */
public final class Headers {

    private final BrokerId id;
    private final String broker;
    private final LongSupplier term;

    /**
     * Creates the headers of one broker.
     *
     * @param term returns the current Raft term of the broker
     */
    public Headers(BrokerId broker, LongSupplier term) {
        this.id = broker;
        this.broker = broker.value();
        this.term = term;
    }

    public BrokerId brokerId() {
        return id;
    }

    public ResponseHeader of(Committed committed) {
        return of(committed.position().index(), committed.time());
    }

    public ResponseHeader of(ReadResult<?> found) {
        return of(found.applied().index(), found.time());
    }

    public ResponseHeader of(long revision, LogTime time) {
        // Before the first command there is no log time.
        return time.equals(LogTime.ZERO)
                ? of(revision)
                : builder(revision).setLogTime(Times.of(time)).build();
    }

    /** For a revision whose log time is unknown. */
    public ResponseHeader of(long revision) {
        return builder(revision).build();
    }

    private ResponseHeader.Builder builder(long revision) {
        return ResponseHeader.newBuilder()
                .setRevision(revision)
                .setBroker(broker)
                .setTerm(term.getAsLong());
    }
}
