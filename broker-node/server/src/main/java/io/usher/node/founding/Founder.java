package io.usher.node.founding;

import java.util.List;
import java.util.Optional;

/**
 * One of the brokers that a site begins with, as it describes itself to the others.
 *
 * @param founders ids of all of them as its configuration says, in order
 * @param origin the backup that it is to begin with; empty for none
 * @param storage made up for its disk
 * @param group the Raft group that it has promised to found; empty before that
 * @param founded whether that is founded
 * @param refusal why it has given up
 */
public record Founder(
        String site,
        String id,
        List<String> founders,
        String origin,
        String storage,
        String group,
        boolean founded,
        Optional<String> refusal) {

    public Founder {
        founders = List.copyOf(founders);
    }
}
