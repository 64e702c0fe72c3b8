/**
 * What the HTTP servers of brokers and gateways share: the monitoring port, API messages as JSON, the origin check,
 * static files, and the console's files.
 */
@NullMarked
package io.usher.node.web;

import org.jspecify.annotations.NullMarked;
