package io.usher.core.decide;

import io.usher.core.command.Answer.RoleAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.GrantRole;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.command.RevokeRole;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.decide.enrollment.Revocation;
import io.usher.core.event.Event.RoleGranted;
import io.usher.core.event.Event.RoleRevoked;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.Optional;

/** Rules of the role table. The API checks beforehand who may change it. */
final class RoleDecider {

    static final CommandTable<RoleDecider> COMMANDS = CommandTable.of(RoleDecider::new)
            .on(GrantRole.class, RoleDecider::grant)
            .on(RevokeRole.class, RoleDecider::revoke)
            .on(RevokeCertificates.class, RoleDecider::revoke);

    private final BrokerView view;
    private final CommandContext context;

    RoleDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling grant(GrantRole command) {
        RoleTable table = view.roles();
        IdentityPattern identity = view.names().identity(command.identity());
        Optional<RoleGrant> known = table.find(identity, command.role());
        if (known.isPresent()) {
            return Ruling.answer(new RoleAnswer(known.get()));
        }
        if (table.grants().size() >= Limits.ROLE_GRANTS) {
            return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "role grants", "bound", Limits.ROLE_GRANTS);
        }
        RoleGrant grant = new RoleGrant(identity, command.role(), context.position());
        return Ruling.answer(new RoleAnswer(grant), new RoleGranted(grant));
    }

    private Ruling revoke(RevokeCertificates command) {
        return Revocation.decide(view, context.now(), command);
    }

    /** Without an administrator the table could be repaired only with access to a broker's files. */
    private Ruling revoke(RevokeRole command) {
        Optional<RoleGrant> known = view.roles()
                .find(command.identity(), command.role())
                // Entries from earlier levels keep their spelling.
                .or(() -> view.roles().find(view.names().identity(command.identity()), command.role()));
        if (known.isEmpty()) {
            return Ruling.refuse(
                    RefusalReason.ROLE_NOT_GRANTED,
                    "identity",
                    command.identity(),
                    "role",
                    command.role().name());
        }
        if (command.role() == Role.ADMIN && view.roles().count(Role.ADMIN) == 1) {
            return Ruling.refuse(RefusalReason.LAST_ADMINISTRATOR, "identity", command.identity());
        }
        return Ruling.done(new RoleRevoked(known.get()));
    }
}
