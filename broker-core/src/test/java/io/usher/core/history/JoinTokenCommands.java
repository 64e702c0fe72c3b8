package io.usher.core.history;

import io.usher.core.command.Command;
import io.usher.core.command.CreateJoinToken;
import io.usher.core.command.MoveHost;
import io.usher.core.command.RedeemJoinToken;
import io.usher.core.command.RenewCertificate;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.command.RevokeJoinToken;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.JoinTokenSettings;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Join tokens, some with a wrong secret, some too late. */
final class JoinTokenCommands {

    private static final List<String> SECRETS = List.of("a".repeat(64), "b".repeat(64));
    private static final List<String> KEYS = List.of("1".repeat(64), "2".repeat(64));

    private final Chance chance;

    JoinTokenCommands(Chance chance) {
        this.chance = chance;
    }

    Command next(BrokerView view) {
        int kind = chance.between(1, 14);
        if (kind == 14) {
            return new MoveHost(chance.oneOf(Names.HOSTS), chance.oneOf(Names.POOLS));
        }
        if (kind > 10) {
            return renewal(view);
        }
        if (kind <= 4) {
            return new CreateJoinToken(
                    settings(),
                    chance.oneOf(SECRETS),
                    chance.percent(50) ? Optional.empty() : Optional.of(new LogTime(chance.between(1, 1_000_000))));
        }
        if (kind == 10) {
            return new RevokeCertificates("cn:h" + chance.between(1, 3), "ou:agents");
        }
        LogPosition id = id(view);
        Optional<PoolId> pool = chance.percent(50) ? Optional.empty() : Optional.of(chance.oneOf(Names.POOLS));
        Optional<String> key = chance.percent(30) ? Optional.empty() : Optional.of(chance.oneOf(KEYS));
        if (kind == 5) {
            return new RevokeJoinToken(id);
        }
        // A guessed secret and pool are seldom both right.
        return view.security().joinTokens().stream()
                .filter(token -> token.id().equals(id) && chance.percent(70))
                .findFirst()
                .map(token -> new RedeemJoinToken(
                        id, token.secretSha256(), joiner(), token.settings().pool(), key))
                .orElseGet(() -> new RedeemJoinToken(id, chance.oneOf(SECRETS), joiner(), pool, key));
    }

    private Command renewal(BrokerView view) {
        return new RenewCertificate(
                chance.oneOf(List.of(JoinPurpose.values())),
                joiner(),
                chance.oneOf(KEYS),
                chance.percent(50) ? view.now() : LogTime.ZERO,
                chance.oneOf(KEYS),
                "");
    }

    /** The first renewal of one of alice's logins, each of which has its own key. */
    static Command renewalOfLogin(BrokerView view, int login) {
        String key = Integer.toHexString(0x10 + login).repeat(32);
        return new RenewCertificate(JoinPurpose.USER, "alice", key, view.now(), key, "");
    }

    private String joiner() {
        return chance.percent(50)
                ? chance.oneOf(Names.BROKERS).value()
                : chance.oneOf(Names.HOSTS).value();
    }

    private JoinTokenSettings settings() {
        JoinPurpose purpose = chance.oneOf(List.of(JoinPurpose.values()));
        boolean isForUser = purpose == JoinPurpose.USER;
        return new JoinTokenSettings(
                purpose,
                purpose == JoinPurpose.HOST ? Optional.of(chance.oneOf(Names.POOLS)) : Optional.empty(),
                isForUser ? Optional.of(new UserName("alice")) : Optional.empty(),
                List.of(),
                isForUser ? 1 : chance.between(0, 2));
    }

    private LogPosition id(BrokerView view) {
        List<LogPosition> known = new ArrayList<>(
                view.security().joinTokens().stream().map(JoinToken::id).toList());
        return known.isEmpty() || chance.percent(5) ? new LogPosition(chance.between(1, 99), 0) : chance.oneOf(known);
    }
}
