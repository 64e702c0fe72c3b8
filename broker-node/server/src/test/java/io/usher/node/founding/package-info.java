@NullMarked
package io.usher.node.founding;

import org.jspecify.annotations.NullMarked;
