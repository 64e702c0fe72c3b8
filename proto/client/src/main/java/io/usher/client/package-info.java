/** A client for the API of a site, with failover between brokers. Start with {@link io.usher.client.SiteClient}. */
@NullMarked
package io.usher.client;

import org.jspecify.annotations.NullMarked;
