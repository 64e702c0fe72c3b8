package io.usher.core.decide.enrollment;

import io.usher.core.command.Answer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateCredential;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RevokeCredential;
import io.usher.core.command.RotateCredential;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.CredentialChanged;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.CredentialId;
import io.usher.core.model.security.CredentialKey;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Rules of the credentials of programs. An expired one stays, so that it is noticed and can be rotated. */
public final class CredentialDecider {

    public static final CommandTable<CredentialDecider> COMMANDS = CommandTable.of(CredentialDecider::new)
            .on(CreateCredential.class, CredentialDecider::create)
            .on(RotateCredential.class, CredentialDecider::rotate)
            .on(RevokeCredential.class, CredentialDecider::revoke);

    private final RoleTable table;
    private final LogTime now;

    private CredentialDecider(BrokerView view, CommandContext context) {
        this.table = view.roles();
        this.now = context.now();
    }

    private Ruling create(CreateCredential command) {
        if (table.credential(command.id().value()).isPresent()) {
            return Ruling.refuse(RefusalReason.CREDENTIAL_EXISTS, "credential", command.id());
        }
        if (table.credentials().size() >= Limits.CREDENTIALS) {
            return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "credentials", "bound", Limits.CREDENTIALS);
        }
        CredentialKey key =
                new CredentialKey(command.keySha256(), command.authoritySha256(), now.plus(command.lifetime()));
        return store(new ProgramCredential(command.id(), command.role(), command.lifetime(), key, List.of()));
    }

    private Ruling rotate(RotateCredential command) {
        return table.credential(command.id().value())
                .map(known -> rotate(known, command))
                .orElseGet(() -> notFound(command.id()));
    }

    /** Keeps every earlier key: after a rotation whose files were lost, the program still uses an older one. */
    private Ruling rotate(ProgramCredential known, RotateCredential command) {
        List<CredentialKey> previous = known.validKeys(now)
                .map(key -> key.expiringBy(now.plus(command.overlap())))
                .filter(key -> key.isValid(now))
                .toList();
        if (previous.size() > Limits.PREVIOUS_CREDENTIAL_KEYS) {
            String kind = "old keys (an overlap of 0s ends them)";
            return Ruling.refuse(RefusalReason.TOO_MANY, "kind", kind, "bound", Limits.PREVIOUS_CREDENTIAL_KEYS);
        }
        Duration lifetime = command.lifetime().orElse(known.lifetime());
        CredentialKey key = new CredentialKey(command.keySha256(), command.authoritySha256(), now.plus(lifetime));
        return store(new ProgramCredential(known.id(), known.role(), lifetime, key, previous));
    }

    private Ruling revoke(RevokeCredential command) {
        return table.credential(command.id().value()).isPresent()
                ? Ruling.done(new CredentialChanged(command.id(), Optional.empty()))
                : notFound(command.id());
    }

    private static Ruling store(ProgramCredential credential) {
        return Ruling.answer(new Answer.CredentialAnswer(credential), CredentialChanged.to(credential));
    }

    private static Ruling notFound(CredentialId id) {
        return Ruling.refuse(RefusalReason.CREDENTIAL_NOT_FOUND, "credential", id);
    }
}
