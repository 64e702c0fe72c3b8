package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.Durations;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.launch.HelperSetup;
import io.usher.node.agent.session.XDisplay;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.MessageCase;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.UsersQuestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class AgentScreenLockTest {
    /** The kernel names the user of a helper, so the session has to belong to the user of this test. */
    private static final String USER = System.getProperty("user.name");

    @Test
    void answersWithTheLockThatTheHelperHasJustReported(@TempDir Path directory) throws IOException {
        Path socket = directory.resolve("run/agent.socket");
        try (AgentFixture fixture = new AgentFixture()) {
            fixture.startAnewOn(new XrdpHost(install(directory, socket), true));
            fixture.awaitLease();
            fixture.answerRedemptions(FakeBroker.entryFor(USER));
            Entry.Granted entry = (Entry.Granted) fixture.admit(AgentFixture.ticket(100));
            String session = AgentResourceNames.session(entry.session());
            String key = fixture.sessions.arrive(new UserName(USER));
            fixture.displays.put(key, new XDisplay(10, fixture.now(), Optional.empty()));

            try (FakeHelper helper = new FakeHelper(socket)) {
                helper.report("'starting':[],'running':[]");
                assertThat(helper.next())
                        .as("the helper is matched with its session")
                        .isPresent();
                assertThat(ask(fixture, session).getUsers().hasLockAge()).isFalse();

                helper.report("'starting':[],'running':[],'millisSinceLock':60000");
                assertThat(Durations.toSeconds(ask(fixture, session).getUsers().getLockAge()))
                        .isBetween(60L, 120L);
            }
        }
    }

    static HelperSetup install(Path directory, Path socket) throws IOException {
        for (String program : List.of("python3", "openbox", "tint2", "wmctrl", "xprop", "session/usher-session")) {
            Files.createDirectories(directory.resolve(program).getParent());
            Files.createFile(
                    directory.resolve(program),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        Path sesman = Files.writeString(
                directory.resolve("sesman.ini"),
                "[Globals]\nDefaultWindowManager=" + directory.resolve("session/usher-session"));
        return new HelperSetup(sesman, List.of(directory), socket);
    }

    private static Answer ask(AgentFixture fixture, String session) {
        int earlier = fixture.current().heard(MessageCase.ANSWER).size();
        fixture.current()
                .say(ConnectResponse.newBuilder()
                        .setQuestion(ConnectResponse.Question.newBuilder()
                                .setUsers(UsersQuestion.newBuilder().setScreenLock(session)))
                        .build());
        return await().until(() -> fixture.current().heard(MessageCase.ANSWER), answers -> answers.size() > earlier)
                .getLast()
                .getAnswer();
    }
}
