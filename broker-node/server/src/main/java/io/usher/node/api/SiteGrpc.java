package io.usher.node.api;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Answer;
import io.usher.core.command.Answer.SiteAnswer;
import io.usher.core.command.Command;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.UpdateSite;
import io.usher.core.model.LogPosition;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Update;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.PortalLinks;
import io.usher.node.api.mapping.SiteMapping;
import io.usher.node.api.membership.SiteUpgrade;
import io.usher.node.api.security.SecuritySettingsKind;
import io.usher.proto.v1.GetBrandingRequest;
import io.usher.proto.v1.GetBrandingResponse;
import io.usher.proto.v1.GetSecuritySettingsRequest;
import io.usher.proto.v1.GetSecuritySettingsResponse;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.GetSiteResponse;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateBrandingRequest;
import io.usher.proto.v1.UpdateBrandingResponse;
import io.usher.proto.v1.UpdateSecuritySettingsRequest;
import io.usher.proto.v1.UpdateSecuritySettingsResponse;
import io.usher.proto.v1.UpdateSiteRequest;
import io.usher.proto.v1.UpdateSiteResponse;
import io.usher.proto.v1.UpgradeSiteRequest;
import io.usher.proto.v1.UpgradeSiteResponse;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves the gRPC service for the settings of the site. */
public final class SiteGrpc extends SiteServiceGrpc.SiteServiceImplBase {

    private static final Refusal NOT_FOUNDED = Refusal.of(RefusalReason.SITE_NOT_FOUNDED);

    private final Calls calls;
    private final SiteUpgrade upgrade;

    /** @param upgrade raises the feature level */
    public SiteGrpc(Calls calls, SiteUpgrade upgrade) {
        this.calls = calls;
        this.upgrade = upgrade;
    }

    @Override
    public void getSite(GetSiteRequest request, StreamObserver<GetSiteResponse> observer) {
        calls.answer(
                observer,
                call -> call.read(request.getConsistency(), BrokerView::site)
                        .thenApply(found -> GetSiteResponse.newBuilder()
                                .setHeader(call.header(found))
                                .setSite(SiteMapping.toProto(
                                        found.value().orElseThrow(() -> ApiException.of(NOT_FOUNDED))))
                                .build()));
    }

    @Override
    public void updateSite(UpdateSiteRequest request, StreamObserver<UpdateSiteResponse> observer) {
        update(calls, request, observer);
    }

    static void update(Calls calls, UpdateSiteRequest request, StreamObserver<UpdateSiteResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
            Supplier<Update.Request<Site>> requested =
                    Update.Request.of(checks, request.getSite(), request.getUpdateMask());
            return checks.result(() -> Update.run(call, new SiteKind(), requested.get(), request.getRequestId()))
                    .thenApply(updated -> UpdateSiteResponse.newBuilder()
                            .setHeader(updated.header())
                            .setSite(updated.object())
                            .build());
        });
    }

    @Override
    public void upgradeSite(UpgradeSiteRequest request, StreamObserver<UpgradeSiteResponse> observer) {
        calls.answerAtAnyLevel(observer, call -> upgrade.run(call, request));
    }

    @Override
    public void getSecuritySettings(
            GetSecuritySettingsRequest request, StreamObserver<GetSecuritySettingsResponse> observer) {
        calls.answer(
                observer,
                call -> call.read(
                                request.getConsistency(),
                                view -> new SecuritySettingsKind()
                                        .find(view)
                                        .map(settings -> GetSecuritySettingsResponse.newBuilder()
                                                .setSecuritySettings(settings.object())
                                                .setEffectivePortalUrl(PortalLinks.url(view))))
                        .thenApply(found -> found.value()
                                .orElseThrow(() -> ApiException.of(NOT_FOUNDED))
                                .setHeader(call.header(found))
                                .build()));
    }

    @Override
    public void updateSecuritySettings(
            UpdateSecuritySettingsRequest request, StreamObserver<UpdateSecuritySettingsResponse> observer) {
        changeSecurity(calls, request, observer);
    }

    static void changeSecurity(
            Calls calls,
            UpdateSecuritySettingsRequest request,
            StreamObserver<UpdateSecuritySettingsResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
            var requested = Update.Request.of(checks, request.getSecuritySettings(), request.getUpdateMask());
            return checks.result(
                            () -> Update.run(call, new SecuritySettingsKind(), requested.get(), request.getRequestId()))
                    .thenApply(updated -> UpdateSecuritySettingsResponse.newBuilder()
                            .setHeader(updated.header())
                            .setSecuritySettings(updated.object())
                            .addAllWarnings(SecuritySettingsKind.ignored(request, updated.object()))
                            .build());
        });
    }

    @Override
    public void getBranding(GetBrandingRequest request, StreamObserver<GetBrandingResponse> observer) {
        calls.answer(
                observer,
                call -> call.read(request.getConsistency(), new BrandingKind()::find)
                        .thenApply(found -> GetBrandingResponse.newBuilder()
                                .setHeader(call.header(found))
                                .setBranding(found.value()
                                        .orElseThrow(() -> ApiException.of(NOT_FOUNDED))
                                        .object())
                                .build()));
    }

    @Override
    public void updateBranding(UpdateBrandingRequest request, StreamObserver<UpdateBrandingResponse> observer) {
        changeBranding(calls, request, observer);
    }

    static void changeBranding(
            Calls calls, UpdateBrandingRequest request, StreamObserver<UpdateBrandingResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
            var requested = Update.Request.of(checks, request.getBranding(), request.getUpdateMask());
            return checks.result(() -> Update.run(call, new BrandingKind(), requested.get(), request.getRequestId()))
                    .thenApply(updated -> UpdateBrandingResponse.newBuilder()
                            .setHeader(updated.header())
                            .setBranding(updated.object())
                            .build());
        });
    }

    private record SiteKind() implements Update.Kind<Site> {

        @Override
        public Optional<Update.Versioned<Site>> find(BrokerView view) {
            return view.site().map(site -> new Update.Versioned<>(SiteMapping.toProto(site), site.changed()));
        }

        @Override
        public Refusal notFound() {
            return NOT_FOUNDED;
        }

        @Override
        public Command replace(Site contents, LogPosition expected) {
            FieldChecks checks = new FieldChecks();
            Supplier<SiteMapping.Contents> read = SiteMapping.contents(checks, contents);
            return checks.result(() -> new UpdateSite(
                    Optional.of(expected), read.get().displayName(), read.get().settings()));
        }

        @Override
        public Optional<Site> answered(Answer answer) {
            return answer instanceof SiteAnswer typed
                    ? Optional.of(SiteMapping.toProto(typed.site()))
                    : Optional.empty();
        }
    }
}
