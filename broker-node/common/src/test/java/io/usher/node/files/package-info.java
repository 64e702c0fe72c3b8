/** Text as it is saved elsewhere. */
@NullMarked
package io.usher.node.files;

import org.jspecify.annotations.NullMarked;
