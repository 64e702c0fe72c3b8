/** Why a request got its host, or none: the verdicts, scores and limits that decided. */
@NullMarked
package io.usher.core.model.decision;

import org.jspecify.annotations.NullMarked;
