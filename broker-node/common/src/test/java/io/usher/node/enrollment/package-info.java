@NullMarked
package io.usher.node.enrollment;

import org.jspecify.annotations.NullMarked;
