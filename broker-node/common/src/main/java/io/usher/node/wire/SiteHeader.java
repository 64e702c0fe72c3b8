package io.usher.node.wire;

import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;

/**
 * The metadata header that names the site of a call. One process may serve several sites; a process that serves a
 * single one refuses calls for another.
 */
public final class SiteHeader {

    /** Name of the header; the value is the id of the site. */
    public static final Metadata.Key<String> KEY = Metadata.Key.of("usher-site", Metadata.ASCII_STRING_MARSHALLER);

    private SiteHeader() {}

    /**
     * Adds the site to every call.
     *
     * @param site its id, of printable ASCII
     */
    public static ClientInterceptor naming(String site) {
        Metadata headers = new Metadata();
        headers.put(KEY, site);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }
}
