package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.security.UserName;
import io.usher.node.agent.health.CheckResult;
import io.usher.node.agent.health.HealthCheck;
import io.usher.node.agent.session.XDisplay;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.Inventory;
import io.usher.proto.v1.ConnectRequest.MessageCase;
import io.usher.proto.v1.HealthProblem.Cause;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The inventory that ends a session says whether it has crashed. */
@Timeout(60)
class AgentCrashReportTest {
    /** The kernel names the user of a helper, so the session has to belong to the user of this test. */
    private static final String USER = System.getProperty("user.name");

    private static final String CRASHED = "'starting':[],'running':[],'crashed':true";

    private final AgentFixture fixture = new AgentFixture();
    private FakeHelper helper;
    private String session;
    private String key;

    @BeforeEach
    void startASession(@TempDir Path directory) throws IOException {
        Path socket = directory.resolve("run/agent.socket");
        CheckResult hung = CheckResult.failed(Cause.CAUSE_PROGRAM, "hung");
        fixture.startAnewWith(new HealthCheck("any", Duration.ofDays(1), hung, () -> CheckResult.passed("fine")));
        fixture.startAnewOn(new XrdpHost(AgentScreenLockTest.install(directory, socket), true));
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor(USER));
        Entry.Granted entry = (Entry.Granted) fixture.admit(AgentFixture.ticket(100));
        session = AgentResourceNames.session(entry.session());
        key = fixture.sessions.arrive(new UserName(USER));
        fixture.displays.put(key, new XDisplay(10, fixture.now(), Optional.empty()));
        helper = new FakeHelper(socket);
        helper.report("'starting':[],'running':[]");
        assertThat(helper.next()).as("the helper is matched with its session").isPresent();
        await().until(() -> fixture.current().lastInventory().getEntriesCount() == 1);
    }

    @AfterEach
    void stop() throws IOException {
        fixture.close();
        helper.close();
    }

    @Test
    void theDesktopCrashesBeforeItsXServerEnds() throws IOException {
        helper.report(CRASHED);
        helper.close();
        endXServer();

        assertThat(crashedAtTheEnd()).containsExactly(session);
    }

    @Test
    void theXServerIsGoneBeforeTheHelperReports() throws IOException {
        fixture.stopClock();
        endXServer();
        helper.report(CRASHED);
        helper.close();

        assertThat(crashedAtTheEnd()).containsExactly(session);
    }

    @Test
    void aHelperThatHangsDoesNotKeepItsSession() {
        endXServer();
        fixture.sleep(Duration.ofSeconds(2));

        assertThat(crashedAtTheEnd()).isEmpty();
    }

    private void endXServer() {
        fixture.sessions.end(key);
        int looks = fixture.looks.get();
        await().until(() -> fixture.looks.get() > looks + 2);
    }

    private List<String> crashedAtTheEnd() {
        await().until(() -> fixture.current().lastInventory().getEntriesCount() == 0);
        Inventory last = fixture.current().heard(MessageCase.INVENTORY).stream()
                .map(ConnectRequest::getInventory)
                .dropWhile(inventory -> inventory.getEntriesCount() == 0)
                .dropWhile(inventory -> inventory.getEntriesCount() > 0)
                .findFirst()
                .orElseThrow();
        return last.getHealth().getCrashedSessionsList();
    }
}
