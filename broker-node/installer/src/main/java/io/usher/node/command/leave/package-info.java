/** The commands that take this machine out of its site, also when the site is gone. */
@NullMarked
package io.usher.node.command.leave;

import org.jspecify.annotations.NullMarked;
