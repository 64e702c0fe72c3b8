/** Second factors: what users have enrolled, what a sign-in has shown, and what the site asks for. */
@NullMarked
package io.usher.core.model.factor;

import org.jspecify.annotations.NullMarked;
