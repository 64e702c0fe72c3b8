/**
 * The gRPC API: a class for each service, which checks a call, turns it into commands or reads, and maps the answer
 * back. The core decides everything that changes the replicated state. A subpackage holds what one service needs
 * besides, such as the steps of a call that changes the membership.
 */
@NullMarked
package io.usher.node.api;

import org.jspecify.annotations.NullMarked;
