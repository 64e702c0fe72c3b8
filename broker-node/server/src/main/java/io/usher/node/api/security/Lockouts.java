package io.usher.node.api.security;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.usher.core.command.Command;
import io.usher.core.command.GrantRole;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.command.RevokeRole;
import io.usher.core.decide.enrollment.Revocation;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import io.usher.node.api.call.Call;
import io.usher.node.api.error.ApiException;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ErrorReason;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * The consequences of revocations that leave an essential role without a holder. This guards against mistakes, and is
 * checked before the log: two concurrent revocations can both pass.
 *
 * @param consequences one clause for each such role
 */
public record Lockouts(List<String> consequences) {

    private static final List<Map.Entry<Role, String>> ESSENTIAL = List.of(
            Map.entry(Role.PORTAL, "with no portal left, nobody can sign in to a desktop or the console"),
            Map.entry(Role.GATEWAY, "with no gateway left, nobody can connect"),
            Map.entry(Role.AGENT, "with no agent left, hosts are lost"),
            Map.entry(Role.ADMIN, "with no administrator left, only root on a broker can manage the site"));

    /** Finds the consequences of commands that are applied together. */
    public static Lockouts of(BrokerView view, List<? extends Command> commands) {
        RoleTable table = view.roles();
        for (Command command : commands) {
            table = apply(view, table, command);
        }
        RoleHolders before = new RoleHolders(view, view.roles());
        RoleHolders after = new RoleHolders(view, table);
        return new Lockouts(ESSENTIAL.stream()
                .filter(role -> after.hasLost(role.getKey(), before))
                .map(Map.Entry::getValue)
                .toList());
    }

    /** Completes with the warnings for a command, or fails as {@link #require} does. */
    public static CompletionStage<List<String>> check(Call call, Command command, Message request) {
        return call.read(Freshness.LINEARIZABLE, view -> of(view, List.of(command)))
                .thenApply(found -> found.value().require(request));
    }

    /** Returns the consequences; throws {@link ApiException} unless the request's allow_lockout permits them. */
    public List<String> require(Message request) {
        FieldDescriptor field = request.getDescriptorForType().findFieldByName("allow_lockout");
        boolean isAllowed = (Boolean) request.getField(field);
        if (!isAllowed && !consequences.isEmpty()) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_LOCKOUT, new Detail("consequence", String.join(", and ", consequences)));
        }
        return consequences;
    }

    private static RoleTable apply(BrokerView view, RoleTable table, Command command) {
        if (command instanceof GrantRole grant) {
            return table.with(new RoleGrant(view.names().identity(grant.identity()), grant.role(), view.applied()));
        }
        if (command instanceof RevokeCertificates revoke) {
            RoleTable after = table;
            for (RevokedHolder holder : Revocation.all(view, view.now(), revoke)) {
                after = after.revoking(holder, Limits.REVOKED_HOLDERS);
            }
            return after;
        }
        // The last grant of admin is refused in any case, with a reason of its own.
        if (command instanceof RevokeRole revoke && (revoke.role() != Role.ADMIN || table.count(Role.ADMIN) > 1)) {
            return table.find(revoke.identity(), revoke.role())
                    .or(() -> table.find(view.names().identity(revoke.identity()), revoke.role()))
                    .map(table::without)
                    .orElse(table);
        }
        return table;
    }
}
