/** The authenticated caller of a call, and the roles that each call needs. */
@NullMarked
package io.usher.node.api.caller;

import org.jspecify.annotations.NullMarked;
