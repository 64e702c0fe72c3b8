package io.usher.node.api;

import com.google.common.collect.Lists;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Answer;
import io.usher.core.command.Answer.ResourceAnswer;
import io.usher.core.command.Command;
import io.usher.core.command.CreateResource;
import io.usher.core.command.DeleteResource;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.UpdateResource;
import io.usher.core.model.LogPosition;
import io.usher.core.model.resource.FilterFacts;
import io.usher.core.model.resource.PoolBlocks;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.security.GroupName;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.ClientAddress;
import io.usher.node.api.access.ClientScope;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.call.Update;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.IconHashes;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.ResourceMapping;
import io.usher.node.api.mapping.UserFacts;
import io.usher.node.api.mapping.UserResourceMapping;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.CreateResourceResponse;
import io.usher.proto.v1.DeleteResourceRequest;
import io.usher.proto.v1.DeleteResourceResponse;
import io.usher.proto.v1.GetResourceRequest;
import io.usher.proto.v1.GetResourceResponse;
import io.usher.proto.v1.ListResourcesRequest;
import io.usher.proto.v1.ListResourcesResponse;
import io.usher.proto.v1.ListUserResourcesRequest;
import io.usher.proto.v1.ListUserResourcesResponse;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.UpdateResourceRequest;
import io.usher.proto.v1.UpdateResourceResponse;
import io.usher.proto.v1.UserResource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Serves the gRPC service for published desktops and applications. */
public final class ResourceGrpc extends ResourceServiceGrpc.ResourceServiceImplBase {

    /** Half of the largest answer that gateways accept. */
    private static final int ICON_BYTES_OF_PAGE = 512 << 10;

    private final Calls calls;
    private final IconHashes hashes = new IconHashes();

    public ResourceGrpc(Calls calls) {
        this.calls = calls;
    }

    @Override
    public void createResource(CreateResourceRequest request, StreamObserver<CreateResourceResponse> observer) {
        calls.answer(request, observer, call -> {
            CreateResource command = ResourceMapping.toCommand(request);
            return call.submit(command, request.getRequestId())
                    .thenApply(committed -> CreateResourceResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .setResource(ResourceMapping.toProto(((ResourceAnswer) committed.reply()).resource()))
                            .build());
        });
    }

    @Override
    public void getResource(GetResourceRequest request, StreamObserver<GetResourceResponse> observer) {
        calls.answer(observer, call -> {
            ResourceId id = new FieldChecks().required("name", () -> Names.resource(request.getName()));
            return call.read(
                            request.getConsistency(),
                            view -> view.resource(id)
                                    .map(resource -> ResourceMapping.toProto(resource, view.poolBlocks())))
                    .thenApply(found -> GetResourceResponse.newBuilder()
                            .setHeader(call.header(found))
                            .setResource(found.value().orElseThrow(() -> ApiException.of(notFound(id))))
                            .build());
        });
    }

    @Override
    public void listResources(ListResourcesRequest request, StreamObserver<ListResourcesResponse> observer) {
        calls.answer(observer, call -> {
            Page page = Page.of(request.getPageSize(), request.getPageToken(), "ListResources");
            CompletionStage<ReadResult<Listing<Resource>>> listed = call.read(request.getConsistency(), view -> {
                PoolBlocks blocks = view.poolBlocks();
                return page(view, page, true, resource -> true)
                        .map(resource -> ResourceMapping.toProto(resource, blocks));
            });
            return listed.thenApply(found -> ListResourcesResponse.newBuilder()
                    .setHeader(call.header(found))
                    .addAllResources(found.value().objects())
                    .setNextPageToken(found.value().nextToken(page))
                    .build());
        });
    }

    @Override
    public void listUserResources(
            ListUserResourcesRequest request, StreamObserver<ListUserResourcesResponse> observer) {
        calls.answer(observer, call -> {
            FieldChecks checks = new FieldChecks();
            Supplier<UserFacts> read =
                    UserFacts.of(checks, ClientScope.of(request, call.names()), ClientAddress.current());
            UserFacts user = checks.result(read);
            Page page = Page.of(request.getPageSize(), request.getPageToken(), "ListUserResources " + user.user());
            boolean looksUp = user.groups().isEmpty() && ClientScope.usesKnownGroups(request);
            return call.read(request.getConsistency(), view -> {
                        UserFacts facts = looksUp ? user.withKnownGroups(view) : user;
                        Listing<UserResource> listed = visible(view, facts, page, request);
                        return ListUserResourcesResponse.newBuilder()
                                .addAllResources(listed.objects())
                                .setNextPageToken(listed.nextToken(page))
                                .addAllKnownGroups(
                                        looksUp ? Lists.transform(facts.groups(), GroupName::value) : List.of());
                    })
                    .thenApply(
                            found -> found.value().setHeader(call.header(found)).build());
        });
    }

    private static Listing<io.usher.core.model.resource.Resource> page(
            BrokerView view, Page page, boolean withIcons, Predicate<io.usher.core.model.resource.Resource> wanted) {
        Function<io.usher.core.model.resource.Resource, String> key =
                resource -> resource.id().value();
        return Listing.of(page, view.resources(), key, wanted)
                .within(
                        ICON_BYTES_OF_PAGE,
                        resource -> withIcons ? ResourceMapping.icon(resource).length() : 0,
                        key);
    }

    private Listing<UserResource> visible(
            BrokerView view, UserFacts user, Page page, ListUserResourcesRequest request) {
        boolean showHidden = request.getShowHidden();
        String only = request.getResource();
        FilterFacts facts = user.at(view.now().max(calls.logTime()), view);
        PoolBlocks blocks = view.poolBlocks();
        return page(
                        view,
                        page,
                        !request.getHashIcons(),
                        resource -> (only.isEmpty() || only.equals(Names.of(resource.id())))
                                && (showHidden || UserResourceMapping.isVisible(view, resource, facts)))
                .map(resource -> UserResourceMapping.toProto(view, resource, facts, blocks, showHidden))
                .map(resource -> (request.getHashIcons() ? hashes.replace(resource) : resource).build());
    }

    @Override
    public void updateResource(UpdateResourceRequest request, StreamObserver<UpdateResourceResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
            Supplier<ResourceId> id = checks.check(
                    "resource.name", () -> Names.resource(request.getResource().getName()));
            Supplier<Update.Request<Resource>> requested =
                    Update.Request.of(checks, request.getResource(), request.getUpdateMask());
            ResourceMapping.checkLength(checks, request.getResource());
            return checks.result(
                            () -> Update.run(call, new ResourceKind(id.get()), requested.get(), request.getRequestId()))
                    .thenApply(updated -> UpdateResourceResponse.newBuilder()
                            .setHeader(updated.header())
                            .setResource(updated.object())
                            .build());
        });
    }

    @Override
    public void deleteResource(DeleteResourceRequest request, StreamObserver<DeleteResourceResponse> observer) {
        calls.answer(request, observer, call -> {
            ResourceId id = new FieldChecks()
                    .checkRequestId(request.getRequestId())
                    .required("name", () -> Names.resource(request.getName()));
            return call.submit(new DeleteResource(id), request.getRequestId())
                    .thenApply(committed -> DeleteResourceResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }

    private static Refusal notFound(ResourceId id) {
        return Refusal.of(RefusalReason.RESOURCE_NOT_FOUND, "resource", id);
    }

    private record ResourceKind(ResourceId id) implements Update.Kind<Resource> {

        @Override
        public Optional<Update.Versioned<Resource>> find(BrokerView view) {
            return view.resource(id)
                    .map(resource -> new Update.Versioned<>(ResourceMapping.toProto(resource), resource.changed()));
        }

        @Override
        public Refusal notFound() {
            return ResourceGrpc.notFound(id);
        }

        @Override
        public Command replace(Resource contents, LogPosition expected) {
            FieldChecks checks = new FieldChecks();
            Supplier<ResourceSettings> settings = ResourceMapping.settings(checks, contents);
            ResourceMapping.checkCommandLine(checks, contents);
            return checks.result(() -> new UpdateResource(id, Optional.of(expected), settings.get()));
        }

        @Override
        public Optional<Resource> answered(Answer answer) {
            return answer instanceof ResourceAnswer typed
                            && typed.resource().id().equals(id)
                    ? Optional.of(ResourceMapping.toProto(typed.resource()))
                    : Optional.empty();
        }
    }
}
