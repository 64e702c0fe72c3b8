package io.usher.node.api.agent;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.RecordShadow;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.resource.Route;
import io.usher.core.model.resource.RouteKind;
import io.usher.core.model.security.Origin;
import io.usher.core.model.security.ShadowOutcome;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.ShadowAnswer;
import io.usher.proto.v1.ShadowQuestion;
import io.usher.proto.v1.ShadowServiceGrpc;
import io.usher.proto.v1.StartShadowRequest;
import io.usher.proto.v1.StartShadowResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Passes the help desk's request to see a session on to its host, and records the user's answer. */
public final class ShadowGrpc extends ShadowServiceGrpc.ShadowServiceImplBase {

    private static final Pattern UUID = Pattern.compile("[0-9a-fA-F-]{36}");

    private final Calls calls;
    private final Supplier<List<BrokerAgents>> brokers;

    /** @param obstacle why the session cannot be shadowed */
    private record Target(HostId host, String user, List<String> endpoints, Optional<String> obstacle) {}

    /** @param brokers all brokers of the site at present, including this one */
    public ShadowGrpc(Calls calls, Supplier<List<BrokerAgents>> brokers) {
        this.calls = calls;
        this.brokers = brokers;
    }

    @Override
    public void startShadow(StartShadowRequest request, StreamObserver<StartShadowResponse> observer) {
        calls.answer(observer, call -> {
            FieldChecks checks = new FieldChecks();
            if (!UUID.matcher(request.getAttempt()).matches()) {
                checks.violate("attempt", "must be a UUID");
            }
            SessionId id = checks.required("session", () -> Names.session(request.getSession()));
            ShadowQuestion question = ShadowQuestion.newBuilder()
                    .setRequest(request)
                    .setHelper(call.origin().map(Origin::identity).orElse("Someone"))
                    .build();
            return call.read(Freshness.LINEARIZABLE, view -> target(view, id))
                    .thenApply(found -> found.value()
                            .orElseThrow(() -> ApiException.of(
                                    ErrorReason.ERROR_REASON_SESSION_NOT_FOUND, new Detail("session", id.toString()))))
                    .thenCompose(target -> ask(call, id, target, question));
        });
    }

    private CompletionStage<StartShadowResponse> ask(Call call, SessionId id, Target target, ShadowQuestion question) {
        if (target.obstacle().isPresent()) {
            throw cannotShadow(id, target.obstacle().get());
        }
        Question asked = Question.newBuilder().setShadow(question).build();
        return AgentSearch.ask(brokers.get(), target.host(), asked, call.deadline())
                .thenApply(answer -> result(id, target.host(), answer))
                .thenCompose(answer -> recorded(call, id, question, answer))
                .thenApply(response -> response.toBuilder()
                        .setUser(target.user())
                        .clearEndpoints()
                        .addAllEndpoints(response.getTicket().isEmpty() ? List.of() : target.endpoints())
                        .build());
    }

    private static Optional<Target> target(BrokerView view, SessionId id) {
        return view.session(id)
                .filter(session -> session.state() != SessionState.ENDED)
                .flatMap(session -> view.host(session.host())
                        .map(host -> new Target(
                                host.id(), session.user().value(), endpoints(view, session, host), obstacle(host))));
    }

    private static Optional<String> obstacle(Host host) {
        return host.settings().agentlessAddress().map(address -> "its host is agentless; this needs an agent and xrdp");
    }

    /** The direct routes that the user's own connection has. */
    private static List<String> endpoints(BrokerView view, Session session, Host host) {
        String own = host.registration().endpoint();
        List<String> direct = Stream.of(
                        session.resource()
                                .flatMap(view::resource)
                                .map(resource -> resource.settings().routes()),
                        Optional.of(host.settings().routes()),
                        view.pool(host.pool()).map(pool -> pool.settings().routes()))
                .flatMap(Optional::stream)
                .filter(routes -> !routes.isEmpty())
                .limit(1)
                .flatMap(List::stream)
                .filter(route -> route.kind() == RouteKind.DIRECT)
                .map(route -> route.to(own))
                .map(Route::endpoint)
                .toList();
        return direct.isEmpty() ? List.of(own) : direct;
    }

    private static ShadowAnswer result(SessionId id, HostId host, Answer answer) {
        return switch (answer.getOutcome()) {
            case OUTCOME_DONE -> answer.getShadow();
            case OUTCOME_TRY_AGAIN, OUTCOME_TOO_SLOW ->
                throw LogonGrpc.unavailable("host " + host, answer.getFailure());
            default -> throw cannotShadow(id, answer.getFailure());
        };
    }

    /** A helper gets no ticket that is not on record. */
    private static CompletionStage<StartShadowResponse> recorded(
            Call call, SessionId id, ShadowQuestion question, ShadowAnswer answer) {
        StartShadowResponse response = answer.getResponse();
        Optional<ShadowOutcome> outcome = switch (response.getOutcome()) {
            case OUTCOME_ACCEPTED -> Optional.of(ShadowOutcome.ACCEPTED);
            case OUTCOME_DECLINED -> Optional.of(ShadowOutcome.DECLINED);
            case OUTCOME_UNANSWERED -> Optional.of(ShadowOutcome.UNANSWERED);
            case OUTCOME_WAITING, OUTCOME_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
        };
        return outcome.isEmpty()
                ? CompletableFuture.completedFuture(response)
                : call.submit(
                                new RecordShadow(
                                        id,
                                        question.getHelper(),
                                        question.getRequest().getControl(),
                                        outcome.get()),
                                "shadow-" + answer.getId())
                        .thenApply(committed -> response);
    }

    private static ApiException cannotShadow(SessionId id, String why) {
        return ApiException.of(
                ErrorReason.ERROR_REASON_CANNOT_SHADOW,
                new Detail("session", id.toString()),
                new Detail("detail", why));
    }
}
