package io.usher.core.event;

import io.usher.core.model.LogPosition;
import io.usher.core.model.security.LinkedAccount;
import java.util.List;
import java.util.Optional;

/** Links between user names and accounts of a provider were removed, or one was made or renewed. */
public record AccountsLinked(List<LogPosition> removed, Optional<LinkedAccount> added) implements Event.SignInEvent {

    public AccountsLinked {
        removed = List.copyOf(removed);
    }
}
