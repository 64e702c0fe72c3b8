/** How the command line talks to brokers, through the client library, and what it remembers of them. */
@NullMarked
package io.usher.node.cli.client;

import org.jspecify.annotations.NullMarked;
