/** The options of {@code usher gateway} and its portal, their checks, and the records that they become. */
@NullMarked
package io.usher.node.gateway.config;

import org.jspecify.annotations.NullMarked;
