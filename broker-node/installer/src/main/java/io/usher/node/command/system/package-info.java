/** The programs and services of the operating system. */
@NullMarked
package io.usher.node.command.system;

import org.jspecify.annotations.NullMarked;
