package io.usher.node.gateway.portal;

import com.google.common.primitives.Ints;
import com.google.protobuf.util.Durations;
import io.grpc.Status;
import io.usher.client.SiteClient;
import io.usher.node.config.Address;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.LogonReports;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.gateway.portal.http.Replies;
import io.usher.node.gateway.portal.rdp.DeadServerInterceptor;
import io.usher.node.gateway.portal.rdp.DesktopRelay;
import io.usher.node.gateway.portal.rdp.Destination;
import io.usher.node.gateway.portal.rdp.HostConnector;
import io.usher.node.gateway.portal.rdp.HostEnding;
import io.usher.node.gateway.portal.rdp.HostVerifier;
import io.usher.node.gateway.portal.rdp.LogonData;
import io.usher.node.gateway.portal.rdp.NlaLogon;
import io.usher.node.gateway.portal.rdp.RelayException;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.LogonOutcome;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.PrepareLogonResponse;
import io.usher.proto.v1.SignIn;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The WebSocket of a desktop: connects to the launch's host, and closes when the sign-in ends. Thread-safe. */
record DesktopRoute(
        SiteClient brokers,
        LogonReports reports,
        SignInCookies cookies,
        ScreenLocks locks,
        HostConnector connector,
        ListenerProbes probes,
        Replies replies,
        PortalMetrics metrics)
        implements Handler<RoutingContext> {
    private static final Logger LOG = LoggerFactory.getLogger(DesktopRoute.class);

    private static final int US_KEYBOARD = 0x409;
    private static final Set<String> TIME_ZONES = Set.copyOf(ZoneId.getAvailableZoneIds());

    @Override
    public void handle(RoutingContext context) {
        Exchange exchange = new Exchange(context);
        if (!context.request().canUpgradeToWebSocket()) {
            throw PortalException.malformed("a WebSocket");
        }
        // The upgrade needs the end of the request, which would pass while the brokers are asked.
        context.request().pause();
        cookies.require(exchange)
                .andThen(asked -> context.request().resume())
                .compose(visitor -> exchange.toWebSocket()
                        .onSuccess(socket -> new DesktopRelay(
                                        context.vertx(), socket, connector, new Tab(this, exchange, visitor, socket))
                                .start()))
                .onFailure(context::fail);
    }

    private static final class Tab implements DesktopRelay.Admission {
        private final DesktopRoute route;
        private final Exchange exchange;
        private final Visitor visitor;
        private final ServerWebSocket socket;

        /** Stays empty for a screen that a user shares with the help desk. */
        private Optional<Launch> opened = Optional.empty();

        /** The name of its host, if that has no agent. */
        private Optional<String> agentlessHost = Optional.empty();

        Tab(DesktopRoute route, Exchange exchange, Visitor visitor, ServerWebSocket socket) {
            this.socket = socket;
            this.route = route;
            this.exchange = exchange;
            this.visitor = visitor;
            route.metrics().desktopOpened();
        }

        @Override
        public Future<Destination> open(String token) {
            Optional<Destination> sharedScreen = ShadowRoutes.destination(visitor, token);
            if (sharedScreen.isPresent()) {
                return Future.succeededFuture(sharedScreen.get());
            }
            return Future.succeededFuture(token)
                    .map(text -> Launch.open(visitor, text))
                    .compose(this::requireUnlocked)
                    .compose(this::prepare)
                    .recover(cause -> {
                        if (DeadServerInterceptor.isDeadServer(Status.fromThrowable(cause))
                                || CallFailures.reason(cause).equals("agent_unavailable")) {
                            return Future.failedFuture(
                                    new RelayException(GatewayReason.HOST_UNREACHABLE, CallFailures.message(cause)));
                        }
                        PortalException refusal = route.replies().refusal(exchange, cause);
                        return Future.failedFuture(
                                new RelayException(refusal.reason(), String.valueOf(refusal.getMessage())));
                    });
        }

        private Future<Launch> requireUnlocked(Launch launch) {
            return exchange.after(route.locks().signOutIfLocked(visitor, launch.session()))
                    .compose(isLocked ->
                            isLocked ? Future.failedFuture(ScreenLocks.refusal()) : Future.succeededFuture(launch));
        }

        /** A certificate identifies a staff member, not the owner of the host account with the same name. */
        private Future<Destination> prepare(Launch launch) {
            opened = Optional.of(launch);
            PrepareLogonRequest request = PrepareLogonRequest.newBuilder()
                    .setSession(launch.session())
                    .setFence(launch.fence())
                    .setOneTimePassword(visitor.signIn().getMethod() == SignIn.Method.METHOD_OPENID_CONNECT)
                    .setSignInTokenSha256(SignInToken.sha256(visitor.token()))
                    .setPassword(passwordOfHostAccount().orElse(""))
                    .build();
            return exchange.after(route.brokers()
                            .callAsync(
                                    LogonServiceGrpc.getPrepareLogonMethod(),
                                    request,
                                    route.brokers().timeout(),
                                    new DeadServerInterceptor()))
                    .onSuccess(host ->
                            agentlessHost = Optional.of(host.getHostName()).filter(name -> !name.isEmpty()))
                    .onSuccess(host -> describe(host, launch.terms()))
                    .compose(host -> HostPassword.choose(exchange, visitor, route.brokers(), launch, host)
                            .map(password -> destination(launch, host, password)));
        }

        private Optional<String> passwordOfHostAccount() {
            boolean isVouchedByHost = !visitor.signIn().getHost().isEmpty();
            return Optional.of(visitor.secrets().password()).filter(password -> isVouchedByHost);
        }

        private void describe(PrepareLogonResponse host, LaunchTerms terms) {
            if (!socket.isClosed()) {
                socket.writeTextMessage(terms.addDevicesTo(
                                JsonObject.of("lacksFuse", host.getLacksFuse(), "lacksSound", host.getLacksSound()))
                        .put("hasPipeline", host.getHasGraphicsPipeline())
                        .put("hasVideo", host.getHasH264())
                        .put("idleTimeout", Durations.toMillis(host.getIdleTimeout()))
                        .put("isAgentless", isAgentless())
                        .encode());
            }
        }

        private Destination destination(Launch launch, PrepareLogonResponse host, String password) {
            requireUsableAccount(launch, host);
            int keyboard = exchange.context().queryParam("keyboard").stream()
                    .findFirst()
                    .map(Ints::tryParse)
                    .orElse(US_KEYBOARD);
            LOG.info(
                    "admitted client={} session={} to={}",
                    exchange.client().getHostAddress(),
                    launch.session(),
                    launch.endpoints());
            return new Destination(
                    launch.endpoints().stream().map(Address::parse).toList(),
                    launch.ticket(),
                    HostVerifier.of(host, route.brokers()),
                    new LogonData(host.getAccount(), password, launch.terms().commandLine(), keyboard)
                            // Without an agent, nobody can tell which xrdp a host has.
                            .withWholeTiles(host.getNeedsWholeTiles() || isAgentless())
                            .from(client()),
                    launch.terms().rules(),
                    networkLogon(host));
        }

        /** Only PAM knows one-time passwords. A password that the host has refused is not offered again. */
        private Optional<NlaLogon> networkLogon(PrepareLogonResponse host) {
            boolean hasOneTimePassword = !host.getOneTimePassword().isEmpty();
            Optional<String> typed =
                    Optional.of(visitor.secrets().password()).filter(password -> !host.getPasswordRefused());
            return hasOneTimePassword
                    ? Optional.empty()
                    : Optional.of(WindowsPassword.logon(exchange, visitor, host.getHostName(), typed.orElse("")));
        }

        private static void requireUsableAccount(Launch launch, PrepareLogonResponse host) {
            String subject = "the host of " + launch.session();
            if (host.getLacksAccount()) {
                throw new PortalException(409, GatewayReason.NO_ACCOUNT, subject + " has no account for its user");
            }
            if (host.getLacksHome()) {
                throw new PortalException(409, GatewayReason.NO_HOME, subject + " has no home folder for its user");
            }
            if (host.getLacksGroup()) {
                throw new PortalException(
                        409, GatewayReason.NOT_IN_GROUP, subject + " admits only xrdp's TerminalServerUsers");
            }
        }

        private LogonData.Client client() {
            Optional<ZoneId> timeZone = exchange.context().queryParam("time-zone").stream()
                    .filter(TIME_ZONES::contains)
                    .findFirst()
                    .map(ZoneId::of);
            return new LogonData.Client(exchange.client(), timeZone);
        }

        /** The page reports the other failures. This one ejects the host, so the page's word is not enough. */
        @Override
        public Future<?> connectFailed(Throwable cause) {
            LogonOutcome outcome = LogonReports.outcomeOf(cause);
            if (opened.isEmpty() || isAgentless() || outcome != LogonOutcome.LOGON_OUTCOME_UNREACHABLE) {
                return Future.succeededFuture();
            }
            Launch launch = opened.get();
            return exchange.after(route.reports()
                    .failed(launch.session(), launch.fence(), outcome, String.valueOf(cause.getMessage())));
        }

        /** The desktop stays connected while the brokers are unavailable, and while they have lost its host. */
        @Override
        public Future<Void> check() {
            return route.cookies()
                    .find(exchange)
                    .compose(still -> still.isEmpty()
                            ? Future.failedFuture(
                                    new RelayException(GatewayReason.UNAUTHENTICATED, "the sign-in has ended"))
                            : check(still.get()))
                    .recover(cause -> {
                        if (cause instanceof RelayException) {
                            return Future.failedFuture(cause);
                        }
                        LOG.debug("could not check the sign-in of {}", visitor, cause);
                        return Future.succeededFuture();
                    });
        }

        private Future<Void> check(Visitor now) {
            return opened.isPresent() || ShadowRoutes.isHelper(now)
                    ? Future.succeededFuture()
                    : Future.failedFuture(new RelayException(GatewayReason.PERMISSION_DENIED, "the role was revoked"));
        }

        @Override
        public Future<Boolean> hasHostMoved() {
            return isAgentless() ? seat().hasHostMoved(route.probes()) : Future.succeededFuture(false);
        }

        @Override
        public boolean isAgentless() {
            return agentlessHost.isPresent();
        }

        @Override
        public Future<?> hostEnded(HostEnding ending) {
            Launch launch = opened.orElseThrow();
            LOG.info(
                    "ended user='{}' host={} session={} reason={}: {}",
                    visitor,
                    agentlessHost.orElseThrow(),
                    launch,
                    ending.reason().code(),
                    ending.detail());
            return seat().hostEnded(ending);
        }

        private AgentlessSeat seat() {
            return new AgentlessSeat(route.brokers(), route.reports(), exchange, visitor, opened.orElseThrow());
        }

        /** A lock ends the connection. If it goes unnoticed here, it is noticed when the user returns. */
        @Override
        public void ended() {
            route.metrics().desktopClosed();
            opened.filter(launch -> !isAgentless())
                    .ifPresent(launch -> exchange.after(route.locks().signOutIfLocked(visitor, launch.session()))
                            .onFailure(cause -> LOG.debug("could not ask whether {} is locked", launch, cause)));
        }
    }
}
