/** Bootstrap: how the initial brokers of a new site agree on it before any of them serves. */
@NullMarked
package io.usher.node.founding;

import org.jspecify.annotations.NullMarked;
