/** The table of errors, and how failures become gRPC statuses. */
@NullMarked
package io.usher.node.api.error;

import org.jspecify.annotations.NullMarked;
