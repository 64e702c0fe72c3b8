/** The commands for the site's configuration. The brokers describe its keys. */
@NullMarked
package io.usher.node.cli.siteconfig;

import org.jspecify.annotations.NullMarked;
