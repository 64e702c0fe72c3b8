/**
 * Tickets: single-use permissions to enter one host, verified by that host without a broker.
 *
 * <p>Brokers seal them with {@link io.usher.node.ticket.TicketSeal}, and sign those for which they lack the key of the
 * host with {@link io.usher.node.ticket.TicketSigner}. Agents check with {@link io.usher.node.ticket.TicketVerifier}.
 */
@NullMarked
package io.usher.node.ticket;

import org.jspecify.annotations.NullMarked;
