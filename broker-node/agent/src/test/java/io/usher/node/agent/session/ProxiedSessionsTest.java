package io.usher.node.agent.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserDomains;
import io.usher.core.model.security.UserName;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How a host's own list of users corrects the sessions that connections suggest. */
class ProxiedSessionsTest {
    private Instant now = Instant.parse("2026-03-01T12:00:00Z");
    private NameForm names = new NameForm(false, UserDomains.DROPPED);
    private final ProxiedSessions sessions = new ProxiedSessions(() -> now);

    @Test
    void aSessionLastsAsLongAsItIsListed() {
        visit("vera@corp.example");
        assertThat(after(1, Map.of("corp\\vera", true))).containsExactly("vera@corp.example DISCONNECTED");
        assertThat(after(200_000, Map.of("corp\\vera", false))).containsExactly("vera@corp.example DISCONNECTED");
        assertThat(after(5, Map.of())).isEmpty();
    }

    @Test
    void aVisitToTheLogonWindowEndsOnceTheHostHadTimeToListIt() {
        ProxiedSessions.Connection connection = sessions.arrived(new UserName("vera"));
        assertThat(after(60, Map.of())).containsExactly("vera ACTIVE");
        sessions.left(connection);
        assertThat(after(5, Map.of())).containsExactly("vera DISCONNECTED");
        assertThat(after(10, Map.of())).isEmpty();
    }

    @Test
    void aListFromBeforeALogonEndsNothing() {
        after(5, Map.of("corp\\vera", false));
        LoggedOnUsers slow = new LoggedOnUsers(Map.of(), now.plusSeconds(1));
        now = now.plusSeconds(5);
        visit("vera");
        sessions.reconcile(slow, names);
        assertThat(sessions.observe())
                .extracting(session -> session.user().value())
                .containsExactly("corp\\vera");
    }

    @Test
    void aDirectLogonTakesASeatAndCannotBeDisconnected() {
        assertThat(after(5, Map.of("corp\\vera", true))).containsExactly("corp\\vera ACTIVE");
        String key = sessions.observe().get(0).key();
        assertThatThrownBy(() -> sessions.disconnect(key)).hasMessageContaining("not connected through a gateway");
    }

    @Test
    void anEndedSessionReturnsOnlyIfTheHostKeepsIt() {
        visit("vera");
        sessions.end(sessions.observe().get(0).key());
        assertThat(after(5, Map.of("corp\\vera", false))).isEmpty();
        assertThat(after(60, Map.of("corp\\vera", false))).containsExactly("corp\\vera DISCONNECTED");
    }

    @Test
    void aUserWithAnotherAccountNameKeepsOneSession() {
        visit("vera.mueller");
        assertThat(after(60, Map.of("corp\\u17", false))).containsExactly("vera.mueller DISCONNECTED");
        assertThat(after(5, Map.of())).isEmpty();
    }

    @Test
    void thatUserAlsoKeepsTheWayBackToAnAccountThatWasListedFirst() {
        after(5, Map.of("corp\\u17", false));
        ProxiedSessions.Connection connection = sessions.arrived(new UserName("vera.mueller"));
        after(5, Map.of("corp\\u17", true));
        sessions.left(connection);
        assertThat(after(60, Map.of("corp\\u17", false))).contains("vera.mueller DISCONNECTED");
        assertThat(after(5, Map.of())).isEmpty();
    }

    @Test
    void aSiteCanKeepDomainsApart() {
        names = new NameForm(false, UserDomains.KEPT);
        visit("corp\\vera");
        assertThat(after(60, Map.of("corp\\vera", false, "lab\\vera", true)))
                .containsExactly("corp\\vera DISCONNECTED", "lab\\vera ACTIVE");
    }

    @Test
    void aSiteWithoutADomainTakesTheOnlyOneOfTheHost() {
        names = NameForm.distinct(UserDomains.DROPPED);
        visit("vera");
        assertThat(after(60, Map.of("corp\\vera", false, "corp\\otto", true)))
                .containsExactly("otto ACTIVE", "vera DISCONNECTED");
    }

    @Test
    void theLongestNameGetsAValidKey() {
        assertThat(after(5, Map.of("a".repeat(UserName.MAX_LENGTH), true))).hasSize(1);
    }

    private void visit(String user) {
        sessions.left(sessions.arrived(new UserName(user)));
    }

    private List<String> after(int seconds, Map<String, Boolean> listed) {
        now = now.plusSeconds(seconds);
        Map<UserName, Boolean> users = new HashMap<>();
        listed.forEach((user, isConnected) -> users.put(new UserName(user), isConnected));
        sessions.reconcile(new LoggedOnUsers(users, now), names);
        return sessions.observe().stream()
                .map(session -> session.user() + " " + session.state())
                .toList();
    }
}
