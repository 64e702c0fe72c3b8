/** Text files as people, editors and other programs save them. */
@NullMarked
package io.usher.node.files;

import org.jspecify.annotations.NullMarked;
