/** Commands for the site: brokers, backups, settings, roles, audit, notifications. */
@NullMarked
package io.usher.node.cli.site;

import org.jspecify.annotations.NullMarked;
