/** Keeps one user from blocking or filling Usher's CUPS printer, which all users of a host share. */
@NullMarked
package io.usher.node.agent.print;

import org.jspecify.annotations.NullMarked;
