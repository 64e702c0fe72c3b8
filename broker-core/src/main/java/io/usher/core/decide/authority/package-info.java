/** When a rotation of the site's CAs may go on, and for whom it waits. */
@NullMarked
package io.usher.core.decide.authority;

import org.jspecify.annotations.NullMarked;
