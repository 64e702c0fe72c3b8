/** The options of {@code usher server}, their checks, and the record that they become. */
@NullMarked
package io.usher.node.broker.config;

import org.jspecify.annotations.NullMarked;
