/** What changes for a site when every protection begins to hold. */
@NullMarked
package io.usher.core.decide.upgrade;

import org.jspecify.annotations.NullMarked;
