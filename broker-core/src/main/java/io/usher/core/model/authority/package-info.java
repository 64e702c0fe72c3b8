/** The rotation of the site's CAs. Their keys are never part of the state. */
@NullMarked
package io.usher.core.model.authority;

import org.jspecify.annotations.NullMarked;
