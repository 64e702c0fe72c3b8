package io.usher.node.api.call;

import static io.usher.node.api.FakeAgent.registration;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.usher.core.command.Answer.HostAnswer;
import io.usher.core.command.RegisterHost;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;
import io.usher.node.api.ApiFixture;
import io.usher.node.api.Errors;
import io.usher.node.api.FakeAgent;
import io.usher.node.ticket.HostKey;
import io.usher.node.ticket.TicketRefusal;
import io.usher.node.ticket.TicketVerdict;
import io.usher.node.ticket.TicketVerifier;
import io.usher.proto.v1.AssignSessionRequest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What tickets hosts get, by what their agents registered with. */
class TicketsTest {
    private static final HostId HOST = new HostId("h1");
    private static final LogTime NOW = new LogTime(1_000_000);

    private final ApiFixture api = new ApiFixture().furnish();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void sealsTicketsForAnAgentWithAKeyAndForTheNextOneWithItsOwn() {
        HostKey first = HostKey.generate();
        TicketVerifier before = verifier(first, register(first.instance()));
        assertThat(before.redeem(sealed("alice"), NOW)).isInstanceOf(TicketVerdict.Accepted.class);
        assertThat(before.redeem(sealed("bob"), NOW)).isInstanceOf(TicketVerdict.Accepted.class);

        HostKey second = HostKey.generate();
        TicketVerifier after = verifier(second, register(second.instance()));
        String ticket = sealed("carol");

        assertThat(after.redeem(ticket, NOW)).isInstanceOf(TicketVerdict.Accepted.class);
        assertThat(before.redeem(ticket, NOW)).isEqualTo(new TicketVerdict.Refused(TicketRefusal.OTHER_INCARNATION));
    }

    @Test
    void signsTicketsForAHostWithoutAKey() {
        HostIncarnation incarnation = register(UUID.randomUUID().toString());

        String ticket = assign("alice");

        assertThat(version(ticket)).isEqualTo(1);
        assertThat(verifier(HostKey.generate(), incarnation).redeem(ticket, NOW))
                .isInstanceOf(TicketVerdict.Accepted.class);
    }

    @Test
    void asksForARetryWhenTheSigningPoolIsFull() {
        TicketVerifier host =
                verifier(HostKey.generate(), register(UUID.randomUUID().toString()));
        // The first ticket of a host looks up its registration; later ones need the pool only for the signature.
        assign("alice");
        AssignSessionRequest request = AssignSessionRequest.newBuilder()
                .setUser("bob")
                .setResource("resources/desk")
                .setRequestId(UUID.randomUUID().toString())
                .build();
        api.signing = task -> {
            throw new RejectedExecutionException();
        };

        assertThatThrownBy(() -> api.sessions().assignSession(request))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        failure -> assertThat(Errors.of(failure).reason()).isEqualTo("OUTCOME_UNKNOWN"));

        api.signing = Runnable::run;
        String ticket = api.sessions().assignSession(request).getAssignment().getTicket();
        assertThat(host.redeem(ticket, NOW)).isInstanceOf(TicketVerdict.Accepted.class);
    }

    @Test
    void refusesAnAgentWhoseKeyEverybodyCouldUse() {
        FakeAgent agent = new FakeAgent(api);
        byte[] zero = HexFormat.of().parseHex("302a300506032b656e032100" + "00".repeat(32));

        agent.say(registration("h2", "pools/office", Base64.getEncoder().encodeToString(zero)));

        Errors error = Errors.of(agent.failure());
        assertThat(error.reason()).isEqualTo("INVALID_FIELD");
        assertThat(error.fields()).containsExactly("register.agent_instance");
    }

    private HostIncarnation register(String instance) {
        return ((HostAnswer) api.broker
                        .apply(new RegisterHost(
                                HOST, new PoolId("office"), instance, "h1.example:3389", HostSettings.DEFAULTS))
                        .reply())
                .host()
                .incarnation();
    }

    private TicketVerifier verifier(HostKey key, HostIncarnation incarnation) {
        TicketVerifier verifier = new TicketVerifier(HOST, key);
        verifier.trust(List.of(api.key.publicKey()));
        verifier.registered(incarnation);
        return verifier;
    }

    private String sealed(String user) {
        String ticket = assign(user);
        assertThat(version(ticket)).isEqualTo(2);
        return ticket;
    }

    private String assign(String user) {
        return api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser(user)
                        .setResource("resources/desk")
                        .build())
                .getAssignment()
                .getTicket();
    }

    private static int version(String ticket) {
        return Base64.getUrlDecoder().decode(ticket)[0];
    }
}
