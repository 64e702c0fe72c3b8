package io.usher.node.peer;

import io.grpc.stub.StreamObserver;
import io.usher.node.accessrecord.AccessRecord;
import io.usher.node.accessrecord.Excerpt;
import io.usher.proto.internal.v1.AccessRecordServiceGrpc;
import io.usher.proto.internal.v1.ReadExcerptRequest;
import io.usher.proto.internal.v1.ReadExcerptResponse;

/** Hands parts of this broker's access record to other brokers. */
public final class AccessRecordService extends AccessRecordServiceGrpc.AccessRecordServiceImplBase {
    private final AccessRecord record;

    public AccessRecordService(AccessRecord record) {
        this.record = record;
    }

    @Override
    public void readExcerpt(ReadExcerptRequest request, StreamObserver<ReadExcerptResponse> observer) {
        record.read(reader -> reader.excerpt(request.getFirstRevision(), request.getLastRevision()))
                .thenApply(found ->
                        found.map(AccessRecordService::toProto).orElse(ReadExcerptResponse.getDefaultInstance()))
                .whenComplete((response, failure) -> PeerService.answer(observer, response, failure));
    }

    private static ReadExcerptResponse toProto(Excerpt excerpt) {
        return ReadExcerptResponse.newBuilder()
                .setFirstRevision(excerpt.first())
                .setLastRevision(excerpt.last())
                .setStartTimeMs(excerpt.startTime())
                .setEndTimeMs(excerpt.endTime())
                .setExpiredRevision(excerpt.expired())
                .setLines(excerpt.lines())
                .build();
    }
}
