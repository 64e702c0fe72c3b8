package io.usher.node.api.enrollment;

import com.google.protobuf.ByteString;
import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.ProgramCertificate;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.Succession;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.CreateCredentialRequest;
import io.usher.proto.v1.CreateCredentialResponse;
import io.usher.proto.v1.CredentialBundle;
import io.usher.proto.v1.ListCredentialsRequest;
import io.usher.proto.v1.ListCredentialsResponse;
import io.usher.proto.v1.RevokeCredentialRequest;
import io.usher.proto.v1.RevokeCredentialResponse;
import io.usher.proto.v1.RotateCredentialRequest;
import io.usher.proto.v1.RotateCredentialResponse;
import java.security.PublicKey;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Answers the calls about the credentials of programs. Thread-safe. */
record CredentialCalls(SiteId site, Supplier<LogTime> logTime, Clock clock) {

    CompletionStage<CreateCredentialResponse> create(
            Call call, CreateCredentialRequest request, SiteAuthority authority) {
        Caller.current().requireNoCredential("creating a credential");
        PublicKey key = key(request.getCertificateRequest());
        Command command = CredentialMapping.toCommand(request, JoinRequest.sha256(key), fingerprint(authority));
        return call.submit(command, request.getRequestId()).thenCompose(committed -> {
            ProgramCredential credential = ((Answer.CredentialAnswer) committed.reply()).credential();
            CreateCredentialResponse.Builder response = CreateCredentialResponse.newBuilder()
                    .setHeader(call.header(committed))
                    .setCredential(CredentialMapping.toProto(credential, committed.time()));
            return request.getValidateOnly()
                    ? CompletableFuture.completedFuture(response.build())
                    : issue(call, credential, key, authority)
                            .thenApply(bundle -> response.setBundle(bundle).build());
        });
    }

    CompletionStage<RotateCredentialResponse> rotate(
            Call call, RotateCredentialRequest request, SiteAuthority authority) {
        Caller.current().requireNoCredential("rotating a credential");
        PublicKey key = key(request.getCertificateRequest());
        Command command = CredentialMapping.toCommand(request, JoinRequest.sha256(key), fingerprint(authority));
        return call.submit(command, request.getRequestId()).thenCompose(committed -> {
            ProgramCredential credential = ((Answer.CredentialAnswer) committed.reply()).credential();
            RotateCredentialResponse.Builder response = RotateCredentialResponse.newBuilder()
                    .setHeader(call.header(committed))
                    .setCredential(CredentialMapping.toProto(credential, committed.time()));
            return request.getValidateOnly()
                    ? CompletableFuture.completedFuture(response.build())
                    : issue(call, credential, key, authority)
                            .thenApply(bundle -> response.setBundle(bundle).build());
        });
    }

    CompletionStage<RevokeCredentialResponse> revoke(Call call, RevokeCredentialRequest request) {
        return call.submit(CredentialMapping.toCommand(request), request.getRequestId())
                .thenApply(committed -> RevokeCredentialResponse.newBuilder()
                        .setHeader(call.header(committed))
                        .build());
    }

    CompletionStage<ListCredentialsResponse> list(Call call, ListCredentialsRequest request) {
        Page page = Page.of(request.getPageSize(), request.getPageToken(), "ListCredentials");
        return call.read(request.getConsistency(), BrokerView::roles).thenApply(found -> {
            Listing<ProgramCredential> listed = Listing.of(
                    page, found.value().credentials(), each -> each.id().value(), each -> true);
            return ListCredentialsResponse.newBuilder()
                    .setHeader(call.header(found))
                    .addAllCredentials(listed.map(each -> CredentialMapping.toProto(each, logTime.get()))
                            .objects())
                    .setNextPageToken(listed.nextToken(page))
                    .build();
        });
    }

    private static PublicKey key(ByteString request) {
        return new FieldChecks().required("certificate_request", () -> JoinRequest.key(request));
    }

    private static String fingerprint(SiteAuthority authority) {
        return Succession.sha256(authority.certificate(Purpose.CLIENT));
    }

    /** TLS goes by the clock, so the certificate does too. The credential itself expires by log time. */
    private CompletionStage<CredentialBundle> issue(
            Call call, ProgramCredential credential, PublicKey key, SiteAuthority authority) {
        Instant now = clock.instant();
        Permit permit = new Permit(new Authority.Dates(now, now.plus(credential.lifetime()), Optional.empty()));
        Holder holder = ProgramCertificate.holder(credential.id().value());
        return call.read(Freshness.STALE, CredentialCalls::apiAddresses).thenApply(addresses -> {
            SiteAuthority.Issued issued = permit.issue(authority, key, holder, Purpose.CLIENT);
            return CredentialBundle.newBuilder()
                    .setCertificate(issued.certificate())
                    .setAuthority(issued.authority())
                    .addAllApiAddresses(addresses.value())
                    .setSite(site.value())
                    .build();
        });
    }

    /** Includes disabled brokers: the files outlast a maintenance, and monitoring needs every broker. */
    private static List<String> apiAddresses(BrokerView view) {
        return view.brokers().stream()
                .filter(BrokerProfile::isMember)
                .map(BrokerProfile::apiAddress)
                .toList();
    }
}
