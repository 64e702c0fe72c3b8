/** Commands for users' sessions and what is published to them. */
@NullMarked
package io.usher.node.cli.session;

import org.jspecify.annotations.NullMarked;
