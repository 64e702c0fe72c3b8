/** Drivers that create machines from a template and delete them. Of the site they know only the marks of machines. */
@NullMarked
package io.usher.node.power.clone;

import org.jspecify.annotations.NullMarked;
