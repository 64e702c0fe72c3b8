@NullMarked
package io.usher.node.oidc;

import org.jspecify.annotations.NullMarked;
