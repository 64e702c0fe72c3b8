/** Asks agents which applications their hosts have, and combines the answers for a pool. */
@NullMarked
package io.usher.node.api.application;

import org.jspecify.annotations.NullMarked;
