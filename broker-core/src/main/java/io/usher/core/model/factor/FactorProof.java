package io.usher.core.model.factor;

import io.usher.core.model.LogTime;

/**
 * What a sign-in has shown.
 *
 * @param evidence the address or the provider's claim, which counts only while the site accepts it; otherwise empty
 */
public record FactorProof(FactorKind kind, String evidence, LogTime shown) {}
