@NullMarked
package io.usher.node.api.audit;

import org.jspecify.annotations.NullMarked;
