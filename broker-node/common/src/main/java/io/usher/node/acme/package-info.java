/** The state of a gateway's ACME orders, which the gateway writes and the setup commands read. */
@NullMarked
package io.usher.node.acme;

import org.jspecify.annotations.NullMarked;
