/**
 * The program {@code usher}. It assembles the commands that call the API, and those that run or set up a broker, an
 * agent or a gateway on this machine.
 */
@NullMarked
package io.usher.node.command;

import org.jspecify.annotations.NullMarked;
