@NullMarked
package io.usher.node.tls;

import org.jspecify.annotations.NullMarked;
