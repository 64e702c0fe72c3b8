/** TLS certificates and keys that are reloaded while they are in use. */
@NullMarked
package io.usher.node.tls;

import org.jspecify.annotations.NullMarked;
