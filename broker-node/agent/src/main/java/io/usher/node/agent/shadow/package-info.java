/** Lets the help desk watch or control a desktop, after its user has agreed. */
@NullMarked
package io.usher.node.agent.shadow;

import org.jspecify.annotations.NullMarked;
