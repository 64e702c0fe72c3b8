package io.usher.core.model.decision;

import io.usher.core.model.host.HostId;

/**
 * The verdict on one host in a decision.
 *
 * @param score by which hosts were compared, lowest first; 0 for a host without a score
 * @param terms components of the score
 */
public record CandidateVerdict(HostId host, Verdict verdict, long score, ScoreTerms terms) {}
