package io.usher.core.model.decision;

/** The number of hosts with a verdict. */
public record VerdictCount(Verdict verdict, int hosts) {}
