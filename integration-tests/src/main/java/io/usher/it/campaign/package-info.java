/** Injects random faults into real brokers under load, for as long as wanted, and checks the history. */
@NullMarked
package io.usher.it.campaign;

import org.jspecify.annotations.NullMarked;
