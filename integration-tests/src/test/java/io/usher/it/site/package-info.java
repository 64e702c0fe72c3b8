/** A site that the setup commands made, and the checks that share it. */
@NullMarked
package io.usher.it.site;

import org.jspecify.annotations.NullMarked;
