/** Who holds which name and key with a certificate of the site's CA, and in which pool. */
@NullMarked
package io.usher.core.decide.enrollment;

import org.jspecify.annotations.NullMarked;
