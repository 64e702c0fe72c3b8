/** The options of {@code usher agent}, their checks, and the record that they become. */
@NullMarked
package io.usher.node.agent.config;

import org.jspecify.annotations.NullMarked;
