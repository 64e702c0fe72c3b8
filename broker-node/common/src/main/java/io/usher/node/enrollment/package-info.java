/** How machines and people join a site with a token, and keep their certificates. */
@NullMarked
package io.usher.node.enrollment;

import org.jspecify.annotations.NullMarked;
