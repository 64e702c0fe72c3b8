package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.command.AddHost;
import io.usher.core.command.CreatePool;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.node.replication.ReplicationException;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.Route;
import io.usher.proto.v1.ShadowAnswer;
import io.usher.proto.v1.ShadowServiceGrpc;
import io.usher.proto.v1.StartShadowRequest;
import io.usher.proto.v1.StartShadowResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a broker checks and adds when the help desk asks to see a session. */
class ShadowGrpcTest extends SignedInSite {

    ShadowGrpcTest() throws IOException {
        agents.answers.put(
                "office-1",
                outcome(Answer.Outcome.OUTCOME_DONE).toBuilder()
                        .setShadow(ShadowAnswer.newBuilder()
                                .setId("one")
                                .setResponse(StartShadowResponse.newBuilder()
                                        .setOutcome(StartShadowResponse.Outcome.OUTCOME_ACCEPTED)
                                        .setTicket("shadow.secret")
                                        .addEndpoints("chosen-by-the-agent:1")))
                        .build());
    }

    @Test
    void theHelperGetsTheDirectRoutesOfTheSession() {
        publish(
                "routed",
                Resource.newBuilder()
                        .addPools("pools/office")
                        .addRoutes(route(Route.Kind.KIND_GATEWAY, "gateway:443"))
                        .addRoutes(route(Route.Kind.KIND_DIRECT, "nat:4000")));

        assertThat(shadow("otto", "routed").getEndpointsList()).containsExactly("nat:4000");
    }

    @Test
    void withoutRoutesTheHelperGetsTheHostsOwnAddress() {
        assertThat(shadow("vera", "office").getEndpointsList()).containsExactly("office-1:3389");
    }

    @Test
    void aTicketThatCannotBeRecordedIsWithheld() {
        String session = logon("vera", "office").getSession();
        broker.afterNextRead(() -> broker.fail(ReplicationException.Meaning.NO_PRIMARY));

        assertThatThrownBy(() -> shadow(session)).hasMessageContaining("UNAVAILABLE");
        assertThat(agents.questions).hasSize(1);
    }

    @Test
    void anAgentlessHostIsNotAsked() {
        HostSettings usual = HostSettings.DEFAULTS;
        broker.apply(new CreatePool(new PoolId("windows"), "", PoolSettings.DEFAULTS));
        broker.apply(new AddHost(
                new HostId("w1"),
                new PoolId("windows"),
                new HostSettings(
                        usual.policy(), usual.logonControl(), "", List.of(), List.of(), Optional.of("w1:3389"))));
        addHost("w1", "windows");
        publish("windows", Resource.newBuilder().addPools("pools/windows"));

        assertThatThrownBy(() -> shadow("vera", "windows")).hasMessageContaining("its host is agentless");
        assertThat(agents.questions).isEmpty();
    }

    private static Route route(Route.Kind kind, String endpoint) {
        return Route.newBuilder().setKind(kind).setEndpoint(endpoint).build();
    }

    private StartShadowResponse shadow(String user, String resource) {
        return shadow(logon(user, resource).getSession());
    }

    private StartShadowResponse shadow(String session) {
        return ShadowServiceGrpc.newBlockingStub(channel)
                .startShadow(StartShadowRequest.newBuilder()
                        .setSession(session)
                        .setAttempt(UUID.randomUUID().toString())
                        .build());
    }
}
