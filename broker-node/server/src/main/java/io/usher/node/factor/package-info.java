/** The cryptography of second factors: codes, passkeys, and the site keys that seal secrets. Knows no calls. */
@NullMarked
package io.usher.node.factor;

import org.jspecify.annotations.NullMarked;
