package io.usher.node.api.agent;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal.Detail;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.RetryDelays;
import io.usher.node.api.error.ApiException;
import io.usher.node.primary.HostPings;
import io.usher.node.primary.PingSchedule;
import io.usher.proto.v1.AgentServiceGrpc;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Serves the gRPC streams of agents. */
public final class AgentGrpc extends AgentServiceGrpc.AgentServiceImplBase {

    /** Limit of streams on one broker: every host of the largest site. */
    static final int MAX_STREAMS = 20_000;

    /** Time from connecting to the first message. An agent names its host at once. */
    private static final Duration TO_REGISTER = Duration.ofSeconds(10);

    /**
     * What streams of agents work with.
     *
     * @param pings forwards pings to the primary
     * @param schedule how often agents are told to ping
     */
    public record Collaborators(HostPings pings, PingSchedule schedule, AgentNotices notices, FailureCauses causes) {}

    private final Calls calls;
    private final Collaborators collaborators;
    private final AgentTakeover takeover;
    private final Duration toRegister;
    private final Set<AgentStream> streams = ConcurrentHashMap.newKeySet();

    public AgentGrpc(Calls calls, Collaborators collaborators) {
        this(calls, collaborators, TO_REGISTER);
    }

    /** Creates the service with another time limit for the first message of an agent. */
    public AgentGrpc(Calls calls, Collaborators collaborators, Duration toRegister) {
        this.calls = calls;
        this.toRegister = toRegister;
        this.collaborators = collaborators;
        this.takeover = new AgentTakeover(collaborators.pings(), collaborators.schedule());
    }

    @Override
    public StreamObserver<ConnectRequest> connect(StreamObserver<ConnectResponse> observer) {
        ServerCallStreamObserver<ConnectResponse> agent = (ServerCallStreamObserver<ConnectResponse>) observer;
        AgentStream stream = new AgentStream(agent, calls, collaborators, takeover);
        if (streams.size() >= MAX_STREAMS) {
            stream.fail(ApiException.of(
                    ErrorReason.ERROR_REASON_OVERLOADED, new Detail("detail", MAX_STREAMS + " agents")));
            return stream;
        }
        streams.add(stream);
        // One message at a time: the next one is requested when the previous one has been answered.
        agent.disableAutoRequest();
        agent.setOnReadyHandler(stream::proceed);
        agent.setOnCancelHandler(() -> end(stream));
        agent.setOnCloseHandler(() -> end(stream));
        agent.request(1);
        var _ = RetryDelays.after(toRegister).thenRun(stream::endIfSilent);
        return stream;
    }

    /** Ends every stream, because the broker stops; the agents connect to another one. */
    public void stop() {
        streams.forEach(stream -> stream.fail(ApiException.of(ErrorReason.ERROR_REASON_NOT_READY)));
    }

    private void end(AgentStream stream) {
        streams.remove(stream);
        stream.end();
    }
}
