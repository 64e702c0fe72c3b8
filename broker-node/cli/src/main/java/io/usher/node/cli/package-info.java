/** What all commands share: exit codes, error messages, help, and access to the terminal and the environment. */
@NullMarked
package io.usher.node.cli;

import org.jspecify.annotations.NullMarked;
