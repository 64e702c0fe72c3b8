package io.usher.node.api;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Answer.NotificationRuleAnswer;
import io.usher.core.command.DeleteNotificationRule;
import io.usher.core.command.SetNotificationRule;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationRule;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.mapping.NotificationMapping;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.DeleteNotificationRuleRequest;
import io.usher.proto.v1.DeleteNotificationRuleResponse;
import io.usher.proto.v1.ListNotificationRulesRequest;
import io.usher.proto.v1.ListNotificationRulesResponse;
import io.usher.proto.v1.ListNotificationsRequest;
import io.usher.proto.v1.ListNotificationsResponse;
import io.usher.proto.v1.NotificationServiceGrpc;
import io.usher.proto.v1.SetNotificationRuleRequest;
import io.usher.proto.v1.SetNotificationRuleResponse;
import java.util.concurrent.CompletionStage;

/** Serves the gRPC service for notifications. */
public final class NotificationGrpc extends NotificationServiceGrpc.NotificationServiceImplBase {

    private final Calls calls;

    public NotificationGrpc(Calls calls) {
        this.calls = calls;
    }

    @Override
    public void setNotificationRule(
            SetNotificationRuleRequest request, StreamObserver<SetNotificationRuleResponse> observer) {
        calls.answer(request, observer, call -> {
            SetNotificationRule command = NotificationMapping.toCommand(request);
            return call.submit(command, request.getRequestId())
                    .thenApply(committed -> SetNotificationRuleResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .setRule(NotificationMapping.toProto(((NotificationRuleAnswer) committed.reply()).rule()))
                            .build());
        });
    }

    @Override
    public void deleteNotificationRule(
            DeleteNotificationRuleRequest request, StreamObserver<DeleteNotificationRuleResponse> observer) {
        calls.answer(request, observer, call -> {
            DeleteNotificationRule command = NotificationMapping.toCommand(request);
            return call.submit(command, request.getRequestId())
                    .thenApply(committed -> DeleteNotificationRuleResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    @Override
    public void listNotificationRules(
            ListNotificationRulesRequest request, StreamObserver<ListNotificationRulesResponse> observer) {
        calls.answer(observer, call -> {
            Page page = Page.of(request.getPageSize(), request.getPageToken(), "ListNotificationRules");
            CompletionStage<ReadResult<Listing<NotificationRule>>> listed = call.read(
                    request.getConsistency(),
                    view -> Listing.of(
                            page,
                            view.notifications().rules(),
                            rule -> rule.id().value(),
                            rule -> true));
            return listed.thenApply(found -> ListNotificationRulesResponse.newBuilder()
                    .setHeader(call.header(found))
                    .addAllRules(found.value().map(NotificationMapping::toProto).objects())
                    .setNextPageToken(found.value().nextToken(page))
                    .build());
        });
    }

    @Override
    public void listNotifications(
            ListNotificationsRequest request, StreamObserver<ListNotificationsResponse> observer) {
        calls.answer(observer, call -> {
            Page page = Page.of(request.getPageSize(), request.getPageToken(), "ListNotifications");
            CompletionStage<ReadResult<Listing<Notification>>> listed = call.read(
                    request.getConsistency(),
                    view -> Listing.of(
                            page, view.notifications().latest(), NotificationGrpc::key, notification -> true));
            return listed.thenApply(found -> ListNotificationsResponse.newBuilder()
                    .setHeader(call.header(found))
                    .addAllNotifications(
                            found.value().map(NotificationMapping::toProto).objects())
                    .setNextPageToken(found.value().nextToken(page))
                    .build());
        });
    }

    /** Formats positions so that their text order is that of the numbers. */
    private static String key(Notification notification) {
        return String.format(
                "%020d-%010d",
                notification.position().index(), notification.position().ordinal());
    }
}
