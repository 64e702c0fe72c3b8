package io.usher.core.decide.enrollment;

import io.usher.core.event.Event;
import io.usher.core.event.Event.JoinTokenRemoved;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.Origin;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.stream.Stream;

/** The logins and join tokens of one person, under every spelling of the name. */
record Person(BrokerView view, String name) {

    /** The identities that are a person's name: from a certificate, a sign-in, and an OIDC bearer token. */
    private static final List<String> KINDS = List.of("cn:", "user:", "oidc:");

    Stream<String> namesOfLogins() {
        return view.security().enrollments().of(JoinPurpose.USER).stream()
                .map(Enrollment::name)
                .filter(this::isCalled);
    }

    /** Tokens that no longer work stay, since they show who has joined with them. */
    List<Event> tokenRemovals(LogTime now) {
        return view.security().joinTokens().stream()
                .filter(token -> !token.isOver(now) && !token.isUsedUp() && mayKnow(token))
                .<Event>map(token -> new JoinTokenRemoved(token.id()))
                .toList();
    }

    private boolean mayKnow(JoinToken token) {
        return token.settings()
                        .user()
                        .map(UserName::value)
                        .filter(this::isCalled)
                        .isPresent()
                || token.creator()
                        .map(Origin::identity)
                        .filter(this::hasIdentity)
                        .isPresent();
    }

    private boolean hasIdentity(String identity) {
        return KINDS.stream()
                .anyMatch(kind -> identity.startsWith(kind) && isCalled(identity.substring(kind.length())));
    }

    private boolean isCalled(String other) {
        return isUserName(name) && isUserName(other) && view.names().isSame(new UserName(name), new UserName(other));
    }

    private static boolean isUserName(String text) {
        return !text.isEmpty() && text.length() <= UserName.MAX_LENGTH;
    }
}
