package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.LogEnd;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The voters of a group, as one of them sees them when the primary has to be replaced. Methods that need the log fail
 * while it is not open.
 */
interface Electorate {

    /** All voters in order of preference; this broker is among them when it has a vote. */
    List<BrokerId> voters();

    /** The primary that this broker follows. */
    Optional<BrokerId> primary();

    /** Time since the last message of the primary; zero while one is being processed. */
    Duration silence() throws IOException;

    /** The last entry in the log of this broker. */
    LogEnd lastEntry() throws IOException;

    /**
     * Asks other voters for their last entries, all at once. The result leaves out voters that are unreachable or slow.
     */
    Map<BrokerId, LogEnd> logEnds(List<BrokerId> others);

    /**
     * Asks other voters, all at once, whether they would vote for this broker: they do if they hear no primary either
     * and their log is no longer. The question counts as a sign of life, so each willing voter waits longer before it
     * stands itself.
     */
    Set<BrokerId> willing(List<BrokerId> others);

    /** Begins an election to replace the given primary. */
    void stand(BrokerId primary) throws IOException;
}
