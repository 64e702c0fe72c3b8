package io.usher.node.api.acme;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.CreateAcmeChallenge;
import io.usher.core.command.DeleteAcmeChallenge;
import io.usher.core.model.gateway.AcmeChallenge;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.AcmeServiceGrpc;
import io.usher.proto.v1.CreateAcmeChallengeRequest;
import io.usher.proto.v1.CreateAcmeChallengeResponse;
import io.usher.proto.v1.DeleteAcmeChallengeRequest;
import io.usher.proto.v1.DeleteAcmeChallengeResponse;
import io.usher.proto.v1.GetAcmeChallengeRequest;
import io.usher.proto.v1.GetAcmeChallengeResponse;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Serves the gRPC service for ACME challenges. */
public final class AcmeGrpc extends AcmeServiceGrpc.AcmeServiceImplBase {

    private static final int DIGEST_BYTES = 32;

    private final Calls calls;

    public AcmeGrpc(Calls calls) {
        this.calls = calls;
    }

    @Override
    public void createAcmeChallenge(
            CreateAcmeChallengeRequest request, StreamObserver<CreateAcmeChallengeResponse> observer) {
        calls.answer(observer, call -> {
            String digest = checkedDigest(request.getChallenge());
            String name = request.getChallenge().getDnsName();
            return call.submit(new CreateAcmeChallenge(name, digest))
                    .thenApply(Call::accepted)
                    .thenCompose(committed -> currentDigest(call, name))
                    .thenApply(found -> CreateAcmeChallengeResponse.newBuilder()
                            .setHeader(call.header(found))
                            .setStored(found.value().equals(Optional.of(digest)))
                            .build());
        });
    }

    @Override
    public void getAcmeChallenge(GetAcmeChallengeRequest request, StreamObserver<GetAcmeChallengeResponse> observer) {
        calls.answer(observer, call -> {
            String name = new FieldChecks().required("dns_name", () -> AcmeChallenge.requireName(request.getDnsName()));
            return currentDigest(call, name).thenApply(found -> {
                GetAcmeChallengeResponse.Builder response =
                        GetAcmeChallengeResponse.newBuilder().setHeader(call.header(found));
                found.value()
                        .ifPresent(digest ->
                                response.getChallengeBuilder().setDnsName(name).setDigest(ByteString.fromHex(digest)));
                return response.build();
            });
        });
    }

    @Override
    public void deleteAcmeChallenge(
            DeleteAcmeChallengeRequest request, StreamObserver<DeleteAcmeChallengeResponse> observer) {
        calls.answer(observer, call -> {
            String digest = checkedDigest(request.getChallenge());
            return call.submit(new DeleteAcmeChallenge(request.getChallenge().getDnsName(), digest))
                    .thenApply(committed -> DeleteAcmeChallengeResponse.newBuilder()
                            .setHeader(call.header(Call.accepted(committed)))
                            .build());
        });
    }

    private static CompletionStage<ReadResult<Optional<String>>> currentDigest(Call call, String name) {
        return call.read(
                Freshness.LINEARIZABLE,
                view -> view.gateways()
                        .acmeChallenge(name)
                        .filter(challenge -> !challenge.isOver(view.now()))
                        .map(AcmeChallenge::digest));
    }

    /** Checks both fields. */
    private static String checkedDigest(io.usher.proto.v1.AcmeChallenge given) {
        FieldChecks checks = new FieldChecks();
        if (given.getDigest().size() != DIGEST_BYTES) {
            checks.violate(
                    "challenge.digest",
                    "must have " + DIGEST_BYTES + " bytes, found "
                            + given.getDigest().size());
        }
        checks.required("challenge.dns_name", () -> AcmeChallenge.requireName(given.getDnsName()));
        return checks.result(() -> HexFormat.of().formatHex(given.getDigest().toByteArray()));
    }
}
