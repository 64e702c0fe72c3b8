/** The streams between agents and brokers. */
@NullMarked
package io.usher.node.api.agent;

import org.jspecify.annotations.NullMarked;
