package io.usher.core.decide;

import io.usher.core.command.Answer.JoinTokenAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateJoinToken;
import io.usher.core.command.RedeemJoinToken;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RevokeJoinToken;
import io.usher.core.decide.authority.RotationDecider;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.decide.enrollment.Joining;
import io.usher.core.event.Event;
import io.usher.core.event.Event.JoinTokenChanged;
import io.usher.core.event.Event.JoinTokenRemoved;
import io.usher.core.model.LogTime;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinToken;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rules of join tokens. The API checks beforehand who may create and revoke them. */
final class JoinTokenDecider {

    static final CommandTable<JoinTokenDecider> COMMANDS = CommandTable.of(JoinTokenDecider::new)
            .on(CreateJoinToken.class, JoinTokenDecider::create)
            .on(RedeemJoinToken.class, JoinTokenDecider::redeem)
            .on(RevokeJoinToken.class, JoinTokenDecider::revoke);

    /** Long enough for a team to set up its machines. */
    private static final Duration DEFAULT_LIFETIME = Duration.ofDays(1);
    /** Longer ones would be passwords. */
    private static final Duration LONGEST_LIFE = Duration.ofDays(30);

    /** Expired tokens are kept this long, so that late callers learn that the token has expired. */
    private static final Duration KEPT_AFTER_END = Duration.ofDays(7);

    private final BrokerView view;
    private final CommandContext context;

    JoinTokenDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling create(CreateJoinToken command) {
        if (!RotationDecider.allowsToken(view, command.settings().purpose())) {
            return Ruling.refuse(RefusalReason.ROTATION_IN_PROGRESS);
        }
        Optional<PoolId> unknown =
                command.settings().pool().filter(pool -> view.pool(pool).isEmpty());
        if (unknown.isPresent()) {
            return Ruling.refuse(RefusalReason.POOL_NOT_FOUND, "pool", unknown.get());
        }
        List<Event> events = new ArrayList<>(forgotten());
        if (view.security().joinTokens().size() - events.size() >= Limits.JOIN_TOKENS) {
            return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "join tokens", "bound", Limits.JOIN_TOKENS);
        }
        LogTime latest = context.now().plus(LONGEST_LIFE);
        LogTime ends = command.ends().orElse(context.now().plus(DEFAULT_LIFETIME));
        JoinToken token = new JoinToken(
                context.position(),
                command.settings(),
                command.secretSha256(),
                context.now(),
                ends.isAfter(latest) ? latest : ends,
                0,
                List.of(),
                context.origin());
        events.add(new JoinTokenChanged(token));
        return new Ruling(new JoinTokenAnswer(token), events);
    }

    /** Tokens that expired long ago; all expired tokens if the table is full. */
    private List<JoinTokenRemoved> forgotten() {
        boolean isFull = view.security().joinTokens().size() >= Limits.JOIN_TOKENS;
        return view.security().joinTokens().stream()
                .filter(token -> isFull
                        ? token.isOver(context.now())
                        : !token.ends().plus(KEPT_AFTER_END).isAfter(context.now()))
                .map(token -> new JoinTokenRemoved(token.id()))
                .toList();
    }

    private Ruling revoke(RevokeJoinToken command) {
        return view.security().joinToken(command.id()).isPresent()
                ? Ruling.done(new JoinTokenRemoved(command.id()))
                : Ruling.refuse(RefusalReason.JOIN_TOKEN_NOT_FOUND, "token", command.id());
    }

    /** Only a caller that knows the secret learns why the token is refused. */
    private Ruling redeem(RedeemJoinToken command) {
        Optional<JoinToken> known =
                view.security().joinToken(command.id()).filter(token -> token.isSecret(command.secretSha256()));
        if (known.isEmpty()) {
            return Ruling.refuse(RefusalReason.JOIN_TOKEN_WRONG, "token", command.id());
        }
        JoinToken token = known.get();
        if (token.isOver(context.now())) {
            return Ruling.refuse(RefusalReason.JOIN_TOKEN_EXPIRED, "token", token.id());
        }
        Optional<Joining> joining = command.keySha256()
                .map(key -> new Joining(view, context.now(), token.settings().purpose(), command.joiner(), key));
        boolean isRepeated = token.joined().contains(command.joiner())
                && joining.filter(same -> same.isRepeated(command.pool())).isPresent();
        if (token.isUsedUp() && !isRepeated) {
            return Ruling.refuse(
                    RefusalReason.JOIN_TOKEN_USED,
                    "token",
                    token.id(),
                    "uses",
                    token.settings().maxUses());
        }
        return refusal(token, command).orElseGet(() -> {
            JoinToken used = token.usedBy(command.joiner());
            Ruling ruling = joining.map(named -> named.decide(command.pool()))
                    .orElseGet(() -> Ruling.answer(new JoinTokenAnswer(used)));
            return isRepeated || ruling.reply() instanceof Refusal ? ruling : ruling.with(new JoinTokenChanged(used));
        });
    }

    /** Refuses at join time what would make the registration fail later. */
    private Optional<Ruling> refusal(JoinToken token, RedeemJoinToken command) {
        String joiner = command.joiner();
        if (token.settings().purpose() == JoinPurpose.BROKER) {
            return view.brokers().stream()
                    .filter(broker -> broker.id().value().equals(joiner) && !broker.isMember())
                    .findFirst()
                    .map(removed -> Ruling.refuse(RefusalReason.BROKER_REMOVED, "broker", joiner));
        }
        return command.pool()
                .flatMap(pool -> view.hosts().stream()
                        .filter(host ->
                                host.id().value().equals(joiner) && !host.pool().equals(pool))
                        .findFirst()
                        .map(host -> Ruling.refuse(
                                RefusalReason.HOST_IN_OTHER_POOL,
                                "host",
                                joiner,
                                "expected",
                                host.pool(),
                                "found",
                                pool)));
    }
}
