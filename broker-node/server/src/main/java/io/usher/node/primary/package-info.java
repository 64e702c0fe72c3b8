/**
 * Tasks of the primary: silent hosts, loads, leases. They keep soft state only; every decision is proposed as a
 * command, on the same path as the commands of clients.
 */
@NullMarked
package io.usher.node.primary;

import org.jspecify.annotations.NullMarked;
