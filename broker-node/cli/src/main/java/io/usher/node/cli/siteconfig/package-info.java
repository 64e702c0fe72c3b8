/** The commands for site-wide values. The brokers describe the keys of the configuration. */
@NullMarked
package io.usher.node.cli.siteconfig;

import org.jspecify.annotations.NullMarked;
