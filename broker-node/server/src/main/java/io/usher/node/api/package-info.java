/**
 * The gRPC API: one thin class for each service. It checks and maps a call, passes it to the replicated state, and maps
 * the answer back. All decisions are made by the core.
 */
@NullMarked
package io.usher.node.api;

import org.jspecify.annotations.NullMarked;
