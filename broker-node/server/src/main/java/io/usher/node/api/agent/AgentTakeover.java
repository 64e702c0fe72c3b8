package io.usher.node.api.agent;

import com.google.common.cache.CacheBuilder;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RegisterHost;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.RetryDelays;
import io.usher.node.api.error.ApiException;
import io.usher.node.primary.HostPing;
import io.usher.node.primary.HostPings;
import io.usher.node.primary.PingAnswer;
import io.usher.node.primary.PingSchedule;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Decides when an agent may replace another agent of the same host: only when the other one has stopped sending pings.
 * A restarted agent finds this true, or waits until a ping is overdue. A second agent, as on a cloned machine, is
 * refused, since its first inventory would end every session of the host. It keeps trying as long as it runs, so from
 * then on a short pause of the first agent does not admit it. One at another address that has kept running beside the
 * first is never admitted, not even while the first machine reboots. Thread-safe.
 */
public final class AgentTakeover {

    /** Tolerated delay of a ping. */
    private static final Duration LATE = Duration.ofSeconds(1);
    /** The longest time that a restarted agent waits, however rare pings are. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(5);
    /** The agent's own timeout for an answer is somewhat longer. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

    /** One is no proof of a second machine: a new primary counts silence from its election. */
    private static final int SIGHTINGS_OF_A_RIVAL = 3;

    /** How often an agent at another address was refused while the first one sent pings, by its instance id. */
    private final ConcurrentMap<String, Integer> sightings = CacheBuilder.newBuilder()
            .maximumSize(AgentGrpc.MAX_STREAMS)
            .<String, Integer>build()
            .asMap();

    private final HostPings pings;
    private final PingSchedule schedule;
    /**
     * The agent of each host that was last refused because the first one had sent a ping meanwhile, by its instance id.
     */
    private final Map<HostId, String> seconds = new ConcurrentHashMap<>();

    /**
     * The current agent of the host.
     *
     * @param gone time without pings after which it counts as stopped
     * @param successor instance id of the agent that would replace it
     * @param isElsewhere whether that agent is on another machine; gateways take over agentless hosts from each other
     */
    private record Speaker(
            HostId host, HostIncarnation incarnation, Duration gone, String successor, boolean isElsewhere) {}

    public AgentTakeover(HostPings pings, PingSchedule schedule) {
        this.pings = pings;
        this.schedule = schedule;
    }

    /** Completes when the agent may register; with {@link ApiException} if another agent is active for the host. */
    CompletionStage<Void> begin(Call call, RegisterHost command) {
        if (sightings.getOrDefault(command.agentInstance(), 0) >= SIGHTINGS_OF_A_RIVAL) {
            return CompletableFuture.failedFuture(hasAgent(command.id()));
        }
        return call.read(
                        Freshness.STALE,
                        view -> view.host(command.id())
                                .filter(host -> isOtherAgent(host, command))
                                .map(host -> speaker(host, command, view)))
                .thenCompose(found -> found.value()
                        .map(speaker -> awaitSilence(speaker, call.deadline()))
                        .orElseGet(() -> CompletableFuture.completedFuture(null)))
                .thenRun(() -> seconds.remove(command.id(), command.agentInstance()));
    }

    private static boolean isOtherAgent(Host host, RegisterHost command) {
        return host.isUp()
                && host.pool().equals(command.pool())
                && !host.registration().agentInstance().equals(command.agentInstance());
    }

    private Speaker speaker(Host host, RegisterHost command, BrokerView view) {
        String successor = command.agentInstance();
        boolean isElsewhere = host.settings().agentlessAddress().isEmpty()
                && !host.registration().endpoint().equals(command.endpoint());
        if (successor.equals(seconds.get(host.id()))) {
            return new Speaker(host.id(), host.incarnation(), LONGEST_SILENCE, successor, isElsewhere);
        }
        Duration lease =
                view.site().map(Site::settings).orElse(SiteSettings.DEFAULTS).hostLease();
        Duration overdue = schedule.interval(lease, view.hosts().size()).plus(LATE);
        return new Speaker(host.id(), host.incarnation(), shorter(overdue, LONGEST_SILENCE), successor, isElsewhere);
    }

    private CompletionStage<Void> awaitSilence(Speaker speaker, Deadline deadline) {
        return silence(speaker, deadline).thenCompose(silence -> {
            Duration rest = speaker.gone().minus(silence);
            if (rest.isNegative() || rest.isZero()) {
                return CompletableFuture.completedFuture(null);
            }
            Duration wait = shorter(rest, LONGEST_WAIT);
            return RetryDelays.after(wait)
                    .thenCompose(waited -> silence(speaker, deadline))
                    .thenAccept(later -> requireGone(speaker, later, wait));
        });
    }

    private void requireGone(Speaker speaker, Duration silence, Duration waited) {
        if (silence.compareTo(waited) < 0) {
            seconds.put(speaker.host(), speaker.successor());
            if (speaker.isElsewhere()) {
                sightings.merge(speaker.successor(), 1, Integer::sum);
            }
        }
        if (silence.compareTo(speaker.gone()) < 0) {
            throw hasAgent(speaker.host());
        }
    }

    private static ApiException hasAgent(HostId host) {
        return ApiException.of(ErrorReason.ERROR_REASON_HOST_HAS_AGENT, new Detail("host", host.value()));
    }

    private CompletionStage<Duration> silence(Speaker speaker, Deadline deadline) {
        return pings.ping(HostPing.question(speaker.host(), speaker.incarnation()), deadline)
                .thenApply(answer -> silence(answer, speaker));
    }

    private static Duration silence(PingAnswer answer, Speaker speaker) {
        if (answer instanceof PingAnswer.SilentFor silent) {
            return silent.time();
        }
        // Another agent has registered meanwhile.
        boolean isSucceeded = answer.equals(new PingAnswer.RegisterAgain(RefusalReason.STALE_INCARNATION));
        // Otherwise the host is lost or removed.
        return isSucceeded ? Duration.ZERO : speaker.gone();
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
