package io.usher.node.gateway.agentless;

import com.google.common.primitives.Bytes;
import io.usher.node.agent.load.LoadSample;
import io.usher.node.agent.load.LoadSource;
import io.usher.node.rdp.TcpQuery;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The load of an agentless host, from a service on it that speaks HAProxy's agent-check protocol. Thread-safe. */
final class AgentCheck implements LoadSource {

    /** Unanswered checks after which earlier answers no longer count: a removed service must not drain a host. */
    static final int MAX_UNANSWERED = 12;

    private static final Logger LOG = LoggerFactory.getLogger(AgentCheck.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_ANSWER_BYTES = 512;
    private static final TcpQuery QUERY = new TcpQuery(
            new byte[0],
            MAX_ANSWER_BYTES,
            answer -> Bytes.contains(answer, (byte) '\n') || Bytes.contains(answer, (byte) '\r'));

    private final InetSocketAddress address;
    private AgentCheckState state = AgentCheckState.UNKNOWN;
    private int unanswered;

    AgentCheck(InetSocketAddress address) {
        this.address = address;
    }

    /** Asks the host. Completes when the answer, or the lack of one, has been taken into account. */
    CompletableFuture<Void> poll() {
        return QUERY.send(address, TIMEOUT).thenAccept(this::record);
    }

    private synchronized void record(byte[] answer) {
        if (answer.length > 0) {
            unanswered = 0;
            state = state.after(new String(answer, StandardCharsets.US_ASCII));
        } else if (unanswered < MAX_UNANSWERED && ++unanswered == MAX_UNANSWERED) {
            LOG.info(
                    "no agent check at {}:{}; only the host's sessions count",
                    address.getHostString(),
                    address.getPort());
            state = AgentCheckState.UNKNOWN;
        }
    }

    @Override
    public synchronized LoadSample sample() {
        return state.load();
    }
}
