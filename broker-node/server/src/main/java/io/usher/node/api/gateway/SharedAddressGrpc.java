package io.usher.node.api.gateway;

import static io.usher.core.model.gateway.SharedAddress.MAX_ROUTER_ID;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.SetSharedAddress;
import io.usher.core.model.AddressRange;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.pki.PortalCertificate;
import io.usher.node.pki.SharedCertificate;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.wire.VirtualIps;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.GetPortalIdentityRequest;
import io.usher.proto.v1.GetPortalIdentityResponse;
import io.usher.proto.v1.RemoveSharedAddressRequest;
import io.usher.proto.v1.RemoveSharedAddressResponse;
import io.usher.proto.v1.SetSharedAddressRequest;
import io.usher.proto.v1.SetSharedAddressResponse;
import io.usher.proto.v1.SharedAddress;
import io.usher.proto.v1.SharedAddressServiceGrpc;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Serves the gRPC service for the address that the gateways share. */
public final class SharedAddressGrpc extends SharedAddressServiceGrpc.SharedAddressServiceImplBase {
    private static final int SUBNETS_SHOWN = 8;

    private final Calls calls;
    private final SharedCertificates certificates;
    private final Function<String, CompletionStage<Boolean>> isInUse;

    private record Current(String siteId, SharedAddressStatus status, Optional<SharedCertificate> certificate) {}

    /** @param isInUse probes the network for a machine with an address */
    public SharedAddressGrpc(
            Calls calls, SharedCertificates certificates, Function<String, CompletionStage<Boolean>> isInUse) {
        this.calls = calls;
        this.certificates = certificates;
        this.isInUse = isInUse;
    }

    @Override
    public void setSharedAddress(SetSharedAddressRequest request, StreamObserver<SetSharedAddressResponse> observer) {
        calls.answer(request, observer, call -> {
            String host = validHost(request);
            return current(call)
                    .thenCompose(found -> checked(
                            new SetSharedAddress(
                                    host,
                                    routerId(
                                            request.getSharedAddress(),
                                            found.value().siteId()),
                                    request.getSharedAddress().hasVirtualIp()),
                            found.value()))
                    .thenCompose(command -> call.submit(command, request.getRequestId()))
                    .thenApply(committed -> SetSharedAddressResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    private static String validHost(SetSharedAddressRequest request) {
        SharedAddress given = request.getSharedAddress();
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        if (given.getRouterId() < 0 || given.getRouterId() > (given.hasVirtualIp() ? MAX_ROUTER_ID : 0)) {
            checks.violate("shared_address.router_id", "must be 1 to 255, and needs a virtual IP");
        }
        if (!given.hasLoadBalancer()) {
            return checks.required("shared_address.virtual_ip", () -> VirtualIps.requireValid(given.getVirtualIp()));
        }
        String host = given.getLoadBalancer().toLowerCase(Locale.ROOT);
        if (!OptionTypes.isHost(host) || PortalCertificate.isSingleLabel(host)) {
            checks.violate(
                    "shared_address.load_balancer",
                    "must be an IP address or a full DNS name without a port, such as desk.example.net");
        }
        return checks.result(() -> host);
    }

    private static int routerId(SharedAddress given, String siteId) {
        return given.hasVirtualIp() && given.getRouterId() == 0
                ? 1 + Math.floorMod((siteId + "/" + given.getVirtualIp()).hashCode(), MAX_ROUTER_ID)
                : given.getRouterId();
    }

    private CompletionStage<SetSharedAddress> checked(SetSharedAddress command, Current site) {
        String host = command.host();
        boolean isOwn = site.status()
                .address()
                .filter(old -> old.isVirtualIp() && old.host().equals(host))
                .isPresent();
        if (command.routerId() == 0 || isOwn) {
            return CompletableFuture.completedFuture(command);
        }
        List<AddressRange> subnets = site.status().subnets();
        if (subnets.stream().noneMatch(subnet -> VirtualIps.fits(host, subnet))) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_VIRTUAL_IP_OUTSIDE_SUBNET,
                    new Detail("address", host),
                    new Detail(
                            "subnets",
                            subnets.isEmpty()
                                    ? "none reported yet"
                                    : Joiner.on(", ").join(Iterables.limit(subnets, SUBNETS_SHOWN))));
        }
        return isInUse.apply(host).thenApply(isUsed -> {
            if (isUsed) {
                throw ApiException.of(ErrorReason.ERROR_REASON_VIRTUAL_IP_IN_USE, new Detail("address", host));
            }
            return command;
        });
    }

    @Override
    public void removeSharedAddress(
            RemoveSharedAddressRequest request, StreamObserver<RemoveSharedAddressResponse> observer) {
        calls.answer(
                request,
                observer,
                call -> call.submit(new SetSharedAddress("", 0, false), request.getRequestId())
                        .thenApply(committed -> RemoveSharedAddressResponse.newBuilder()
                                .setHeader(call.header(committed))
                                .build()));
    }

    @Override
    public void getPortalIdentity(
            GetPortalIdentityRequest request, StreamObserver<GetPortalIdentityResponse> observer) {
        calls.answer(
                observer,
                call -> current(call).thenCompose(found -> {
                    var response = GetPortalIdentityResponse.newBuilder().setHeader(call.header(found));
                    found.value().status().toProto().ifPresent(response::setSharedAddress);
                    response.addAllVrrpPeers(found.value().status().peers());
                    return certificates
                            .issue(found.value().certificate())
                            .thenApply(
                                    pem -> response.setKeyAndCertificates(pem).build());
                }));
    }

    /** Linearizable, because a gateway would give up the virtual IP after a stale answer. */
    private CompletionStage<ReadResult<Current>> current(Call call) {
        Instant now = calls.clock().instant();
        return call.read(
                Freshness.LINEARIZABLE,
                view -> new Current(
                        view.site().map(site -> site.id().value()).orElse(""),
                        SharedAddressStatus.of(view),
                        SharedCertificates.wanted(view, now)));
    }
}
