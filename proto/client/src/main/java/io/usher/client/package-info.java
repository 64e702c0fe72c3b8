/** A client for the API of a site, which goes on when a broker fails. Begin with {@link io.usher.client.SiteClient}. */
@NullMarked
package io.usher.client;

import org.jspecify.annotations.NullMarked;
