/**
 * Declares, reads and checks options, for any program: one declaration per option, from which parser, help, sample and
 * printout follow. Each program declares its options in a {@code config} package of its own.
 */
@NullMarked
package io.usher.node.config.option;

import org.jspecify.annotations.NullMarked;
