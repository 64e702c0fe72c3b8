package io.usher.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.Grant;
import io.usher.core.model.session.Seat;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionParts;
import io.usher.core.model.session.SessionStatus;
import io.usher.core.model.session.SessionSubject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Whoever comes and goes, and whatever they are called, all sessions of a user are found and no others. */
class SessionsByUserTest {

    private static final int STEPS = 20_000;

    private final SessionsByUser table = new SessionsByUser(NameForm.TO_THE_LETTER);

    @Test
    void findsTheSessionsOfEachUserWhileOthersComeAndGo() {
        SplittableRandom chance = new SplittableRandom(4711);
        // "Aa" and "BB" have the same hash.
        List<UserName> users = IntStream.range(0, 500)
                .mapToObj(n -> new UserName((n % 3 == 0 ? "Aa" : n % 3 == 1 ? "BB" : "user-") + n / 3))
                .toList();
        List<Session> all = new ArrayList<>();
        Map<UserName, List<Session>> byUser = new HashMap<>();
        Function<UserName, List<Session>> expected = user -> byUser.computeIfAbsent(user, absent -> new ArrayList<>());
        for (int step = 1; step <= STEPS; step++) {
            boolean grows = step % 5_000 < 2_500;
            if (all.isEmpty() || (chance.nextInt(4) == 0) != grows) {
                Session session = session(step, users.get(chance.nextInt(users.size())));
                all.add(session);
                expected.apply(session.user()).add(session);
                table.add(session);
            } else {
                Session session = all.remove(chance.nextInt(all.size()));
                expected.apply(session.user()).remove(session);
                table.remove(session);
            }
            UserName asked = users.get(chance.nextInt(users.size()));
            assertThat(table.of(asked)).isEqualTo(expected.apply(asked));
        }
    }

    @Test
    void tellsAUserFromOneWhoseNameBeginsTheSame() {
        table.add(session(1, new UserName("anna")));
        assertThat(table.of(new UserName("ann"))).isEmpty();
        assertThat(table.of(new UserName("annabel"))).isEmpty();
    }

    @Test
    void keepsThousandsOfSessionsOfOneAccount() {
        UserName kiosk = new UserName("kiosk");
        List<Session> expected = IntStream.rangeClosed(1, 3_000)
                .mapToObj(index -> session(index, index % 3 == 0 ? new UserName("guest" + index) : kiosk))
                .toList();
        expected.forEach(table::add);
        assertThat(table.of(kiosk))
                .isEqualTo(expected.stream()
                        .filter(session -> session.user().equals(kiosk))
                        .toList());
        expected.forEach(table::remove);
        assertThat(table.of(kiosk)).isEmpty();
    }

    private static Session session(int index, UserName user) {
        LogPosition position = new LogPosition(index, 0);
        return new Session(new SessionParts(
                new SessionId(position),
                new SessionSubject(user, Optional.empty(), ClientInfo.UNKNOWN),
                new Seat(new PoolId("office"), new HostId("h1")),
                new Grant(
                        new Fence(position),
                        new HostIncarnation(position),
                        new LogTime(1),
                        new LogTime(1),
                        false,
                        Optional.empty()),
                SessionStatus.pending(new LogTime(1)),
                position));
    }
}
