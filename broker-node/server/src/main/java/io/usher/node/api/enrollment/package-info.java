/** Issues certificates to machines and users that present a join token. */
@NullMarked
package io.usher.node.api.enrollment;

import org.jspecify.annotations.NullMarked;
