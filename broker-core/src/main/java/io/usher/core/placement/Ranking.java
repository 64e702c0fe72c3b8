package io.usher.core.placement;

import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.VerdictCount;
import io.usher.core.model.host.HostId;
import java.util.List;
import java.util.Optional;

/** The current ranking of the hosts of one pool, kept up to date so that choosing costs O(log hosts). */
public interface Ranking {

    /** Available hosts, by verdict, score and id, up to the limit. */
    List<CandidateVerdict> best(int limit);

    /** Available hosts, by verdict and then in the order of ids after the given one, up to the limit. */
    List<CandidateVerdict> after(Optional<HostId> cursor, int limit);

    /** Unavailable hosts, in order of id, up to the limit. */
    List<CandidateVerdict> rejected(int limit);

    /** The verdict on one host; empty if it is not part of this ranking. */
    Optional<CandidateVerdict> find(HostId host);

    /** The number of hosts for each verdict; verdicts without a host are left out. */
    List<VerdictCount> counts();
}
