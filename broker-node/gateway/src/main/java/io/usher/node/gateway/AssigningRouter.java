package io.usher.node.gateway;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.usher.node.config.Address;
import io.usher.node.rdp.ClientAddresses;
import io.usher.node.rdp.ConnectionListener;
import io.usher.node.rdp.Direction;
import io.usher.node.rdp.Fallback;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.Reason;
import io.usher.node.rdp.Router;
import io.usher.node.rdp.Routing;
import io.usher.node.wire.HostNames;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Route;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes clients that send no ticket: asks the brokers for a session for the user name that the client sends, and
 * connects the client to the assigned host. The name is not authenticated; the session host asks for the password.
 */
public final class AssigningRouter implements Router {
    private static final Logger LOG = LoggerFactory.getLogger(AssigningRouter.class);

    /** The reason of a refusal by a filtering rule. */
    private static final String KEPT_OUT = "access_denied";

    private static final String NO_SECOND_FACTOR = "second_factor_required";

    /** Looking up the name of a host blocks, and must not hold up the other answers of the stream. */
    private static final Executor LOOKUPS = Executors.newCachedThreadPool(new DefaultThreadFactory("lookups", true));

    private final Settings settings;
    private final SessionRequests requests;
    private final LogonReports reports;
    private final NamedUsers named;
    private final TruncatedNames cutNames;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /**
     * The router's settings.
     *
     * @param resource resource of every session, {@code resources/...}
     * @param gateway name of this gateway, for filtering rules and lists of sessions
     * @param keepsDomain whether a domain that the client names is part of the user's name
     * @param usersPerAddress maximum number of user names in use per client address
     */
    public record Settings(String resource, String gateway, boolean keepsDomain, int usersPerAddress) {}

    /** Creates a router that asks brokers. */
    public AssigningRouter(Settings settings, SessionRequests requests, LogonReports reports) {
        this.reports = reports;
        this.settings = settings;
        this.requests = requests;
        Executor later = CompletableFuture.delayedExecutor(NamedUsers.SEAT_HELD.toSeconds(), TimeUnit.SECONDS);
        this.named = new NamedUsers(settings.usersPerAddress(), later::execute);
        this.cutNames = new TruncatedNames(requests::known, later::execute, System::nanoTime);
    }

    @Override
    public CompletionStage<Direction> direct(Routing routing, InetSocketAddress client) {
        String sent = routing instanceof Routing.UserHint hint ? hint.userName() : "";
        String user = userName(sent);
        if (user.isEmpty()) {
            return away(GatewayReason.NO_USER_NAME, "");
        }
        InetAddress address = client.getAddress();
        return TruncatedNames.mayBeCut(sent)
                ? cutNames.guest(user, address).thenCompose(guest -> direct(guest, user, address))
                : direct(user, address, wasAnswered -> {});
    }

    private CompletionStage<Direction> direct(TruncatedNames.Guest guest, String user, InetAddress address) {
        return direct(guest.name(), address, guest::left)
                .whenComplete((direction, failure) -> guest.answered(direction instanceof Direction.To))
                .thenCompose(direction -> {
                    // A filtering rule may allow only the one user who has this name.
                    boolean isKeptOut = direction instanceof Direction.Away away
                            && away.reason().code().equals(KEPT_OUT);
                    return isKeptOut && !guest.name().equals(user)
                            ? direct(user, address, wasAnswered -> {})
                            : CompletableFuture.completedFuture(direction);
                });
    }

    private CompletionStage<Direction> direct(String user, InetAddress address, ConnectionListener listener) {
        if (!named.enter(address, user)) {
            return away(GatewayReason.TOO_MANY_USERS_OF_ADDRESS, about(user));
        }
        ConnectionListener leaving = wasAnswered -> {
            named.left(address, user);
            listener.left(wasAnswered);
        };
        return assign(user, address, leaving, HostFailover.first(reports)).whenComplete((direction, failure) -> {
            if (!(direction instanceof Direction.To)) {
                named.left(address, user);
            }
        });
    }

    private CompletionStage<Direction> assign(
            String user, InetAddress address, ConnectionListener listener, HostFailover failover) {
        // The listener of the first assignment hears of the client's end, whichever host it gets.
        Supplier<CompletionStage<Direction>> again = () -> assign(user, address, wasAnswered -> {}, failover.next());
        return requests.ask(request(user, address))
                .thenComposeAsync(
                        answer -> answer instanceof SessionRequests.Answer.Granted granted
                                ? direction(new Attempt(granted.assignment(), listener, failover, again), user, address)
                                : refusal((SessionRequests.Answer.Refused) answer, user),
                        LOOKUPS);
    }

    private record Attempt(
            Assignment assignment,
            ConnectionListener listener,
            HostFailover failover,
            Supplier<CompletionStage<Direction>> again)
            implements ConnectionListener, Fallback {
        @Override
        public Optional<Fallback> fallback() {
            return Optional.of(this);
        }

        @Override
        public Duration connectTimeout() {
            return Duration.ofMillis(HostFailover.CONNECT_MILLIS);
        }

        @Override
        public CompletionStage<Boolean> failed(Throwable cause) {
            return failover.failed(assignment, cause);
        }

        @Override
        public CompletionStage<Direction> redirect() {
            return again.get();
        }

        @Override
        public void left(boolean wasAnswered) {
            listener.left(wasAnswered);
        }
    }

    /** The name as session hosts know it. Clients write the domain before a backslash or after an at sign. */
    private String userName(String sent) {
        String name = sent.strip().toLowerCase(Locale.ROOT);
        if (settings.keepsDomain()) {
            return name;
        }
        String local = name.substring(name.indexOf('\\') + 1);
        return local.contains("@") ? local.substring(0, local.indexOf('@')) : local;
    }

    private AssignSessionRequest request(String user, InetAddress client) {
        return AssignSessionRequest.newBuilder()
                .setUser(user)
                .setResource(settings.resource())
                .setClientAddress(ClientAddresses.text(client))
                .setGateway(settings.gateway())
                .setUseKnownGroups(true)
                .setRequestId(UUID.randomUUID().toString())
                .build();
    }

    private CompletionStage<Direction> refusal(SessionRequests.Answer.Refused refused, String user) {
        if (refused.reason().equals(NO_SECOND_FACTOR) && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "the site requires a second factor, so the port for {} admits RDP clients only from exempt"
                            + " networks; remove the port unless such clients need it",
                    settings.resource());
        }
        return away(new Reason.Other(refused.reason()), about(user) + ": " + refused.message());
    }

    private CompletionStage<Direction> direction(Attempt attempt, String user, InetAddress client) {
        Assignment assignment = attempt.assignment();
        List<InetSocketAddress> addresses = endpoints(assignment).stream()
                .map(Address::parse)
                .flatMap(address -> HostNames.resolve(address.host(), address.port()).stream())
                .toList();
        if (addresses.isEmpty()) {
            return attempt.failed(new UnknownHostException("cannot resolve the name"))
                    .thenCompose(mayRetry -> mayRetry
                            ? assign(
                                    user,
                                    client,
                                    attempt.listener(),
                                    attempt.failover().next())
                            : away(
                                    GatewayReason.UNKNOWN_HOST,
                                    about(user) + ": no address for " + assignment.getEndpoint()));
        }
        Direction.Way way = new Direction.Way(addresses, Optional.of(assignment.getTicket()));
        return CompletableFuture.completedFuture(new Direction.To(assignment.getSession(), way, attempt));
    }

    /**
     * Direct routes in their order, or else the host's own endpoint. A route through a gateway could lead back to this
     * one.
     */
    public static List<String> endpoints(Assignment assignment) {
        List<String> direct = assignment.getRoutesList().stream()
                .filter(route -> route.getKind() == Route.Kind.KIND_DIRECT)
                .map(Route::getEndpoint)
                .toList();
        return direct.isEmpty() ? List.of(assignment.getEndpoint()) : direct;
    }

    private static CompletionStage<Direction> away(Reason reason, String about) {
        return CompletableFuture.completedFuture(new Direction.Away(reason, about));
    }

    private static String about(String user) {
        return "user='" + user + "'";
    }
}
