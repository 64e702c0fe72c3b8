/** The broker's side of HTTP: API calls as JSON, and the metrics that the monitoring port reports. */
@NullMarked
package io.usher.node.http;

import org.jspecify.annotations.NullMarked;
