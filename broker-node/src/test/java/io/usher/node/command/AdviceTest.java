package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AssignSession;
import io.usher.core.command.HostLoad;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.ReportLoads;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.Session;
import io.usher.node.cli.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each piece of advice works when it is followed. */
class AdviceTest {
    private static final Pattern COMMAND = Pattern.compile("run 'usher ([^']+)'");

    private final SampleBroker broker;

    AdviceTest() throws IOException {
        broker = new SampleBroker();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void aPoolWithATemplateIsDeleted() {
        createClones("");
        usher("resource create kiosk --pool kiosk,office");

        assertThat(refusal("host remove kiosk-002 --yes")).contains("--no-template");
        assertThat(follow(refusal("pool delete kiosk --yes")))
                .contains("has 2 hosts (kiosk-001, kiosk-002), 1 resource (kiosk)");
        settle();

        usher("pool delete kiosk --yes");
    }

    @Test
    void aPoolWithAPersonalDesktopIsDeleted() {
        createPersonalDesktop();
        lose("kiosk-001");

        follow(refusal("pool delete kiosk --yes"));
        settle();

        usher("pool delete kiosk --yes");
    }

    @Test
    void aPoolWithAnOrdinaryHostAndAScheduleIsDeleted() {
        usher("pool create spare");
        usher("host add win --pool spare --agentless");
        usher("schedule create patch --pool spare --at 2030-01-01T00:00:00Z --step 0s=drain");

        follow(refusal("pool delete spare --yes"));

        usher("pool delete spare --yes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster status", "host reset kiosk-001 --yes"})
    void aPersonalDesktopThatWasDeletedAtTheHypervisorIsGivenUp(String command) {
        createPersonalDesktop();
        lose("kiosk-001");
        usher("host start kiosk-001");
        SamplePower.callDrivers(broker, Optional.of(PowerFailure.GONE));

        Run run = run(command);
        String advice = (run.out() + run.err())
                .lines()
                .filter(line -> line.contains("kiosk-001") && line.contains("'usher"))
                .collect(Collectors.joining("\n"));
        assertThat(follow(advice)).doesNotContain("host start", "drain");
        // Where the first refusal was about the session, the next one is about the owner.
        Optional.of(run("host reset kiosk-001 --yes"))
                .filter(again -> again.exit() != 0)
                .map(Run::err)
                .ifPresent(this::follow);
        SamplePower.callDrivers(broker, Optional.empty());

        assertThat(host("kiosk-001").isAbsent()).isTrue();
    }

    @Test
    void aLostHostIsRemoved() {
        follow(usher("cluster status")
                .lines()
                .filter(line -> line.contains("is lost"))
                .findFirst()
                .orElseThrow());

        assertThat(broker.view().host(new HostId("l2"))).isEmpty();
    }

    private void createClones(String options) {
        usher("pool create kiosk --template kvm:one --max-machines 2 --disposable-homes true" + options);
        SamplePower.callDrivers(broker, Optional.empty());
        SamplePower.callDrivers(broker, Optional.empty());
        SamplePower.bootClones(broker);
    }

    private void createPersonalDesktop() {
        createClones(" --dedicated user");
        usher("resource create kiosk --pool kiosk");
        broker.commit(new AssignSession(new UserName("vera"), new ResourceId("kiosk"), new ClientInfo("", "10.1.0.7")));
        Session session = broker.view().sessionsOf(new UserName("vera")).getFirst();
        Host host = host("kiosk-001");
        broker.commit(new RedeemTicket(
                host.id(), host.incarnation(), 2, session.id(), session.grant().fence(), false));
    }

    private void lose(String id) {
        broker.commit(new MarkHostLost(new HostId(id), host(id).incarnation(), Duration.ofMinutes(1)));
    }

    /** Lets the agents report and the drivers work, as long as a deletion can take. */
    private void settle() {
        for (int round = 0; round < 4; round++) {
            SamplePower.callDrivers(broker, Optional.empty());
            broker.view().hosts().stream()
                    .filter(host -> host.isFromTemplate() && host.isUp())
                    .map(host -> new HostLoad(
                            host.id(),
                            host.incarnation(),
                            0,
                            1L << 30,
                            8L << 30,
                            broker.view().applied()))
                    .toList()
                    .forEach(load -> broker.commit(new ReportLoads(List.of(load))));
        }
    }

    private Host host(String id) {
        return broker.view().host(new HostId(id)).orElseThrow();
    }

    /** Runs the commands in a text, and returns it. */
    private String follow(String advice) {
        List<String> commands =
                COMMAND.matcher(advice).results().map(found -> found.group(1)).toList();
        assertThat(commands).as(advice).isNotEmpty();
        commands.forEach(command -> usher(command + " --yes"));
        return advice;
    }

    private String refusal(String command) {
        Run run = run(command);
        assertThat(run.code()).as(command).isEqualTo(ExitCode.CONFLICT);
        return run.err();
    }

    private String usher(String command) {
        Run run = run(command);
        assertThat(run.exit()).as("%s: %s", command, run.err()).isZero();
        return run.out() + run.err();
    }

    private Run run(String command) {
        return Run.in(Map.of("USHER_SERVER", broker.address()), command.split(" "));
    }
}
