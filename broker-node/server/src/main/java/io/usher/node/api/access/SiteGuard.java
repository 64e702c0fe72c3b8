package io.usher.node.api.access;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.wire.SiteHeader;
import io.usher.proto.v1.ErrorReason;
import java.util.Objects;

/** Refuses calls of brokers of another site: an address may belong to another site by now. Thread-safe. */
public final class SiteGuard implements ServerInterceptor {

    private final SiteId site;
    private final String except;

    /** @param except name of a service that reports a mismatch of sites itself */
    public SiteGuard(SiteId site, String except) {
        this.site = site;
        this.except = except;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String meant = Objects.requireNonNullElse(headers.get(SiteHeader.KEY), "");
        if (meant.equals(site.value())
                || except.equals(call.getMethodDescriptor().getServiceName())) {
            return next.startCall(call, headers);
        }
        StatusMapping.close(
                call,
                StatusMapping.toStatus(ApiException.of(
                        ErrorReason.ERROR_REASON_SITE_NOT_SERVED,
                        new Detail("site", meant),
                        new Detail("served", site.value()))));
        return new ServerCall.Listener<>() {};
    }
}
