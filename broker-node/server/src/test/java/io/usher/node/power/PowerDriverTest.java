package io.usher.node.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.usher.node.config.Address;
import io.usher.node.power.PowerDriver.State;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PowerDriverTest {
    private static final String HANG = "sleep 600 & echo $! >pid.new; mv pid.new pid; wait";

    /** Like virsh, fails when a domain is in the requested state already. */
    private static final String VIRSH = """
            echo "$@" >>calls
            case "$1 $(cat state)" in
              domstate*) cat state; echo ;;
              "start shut off" | snapshot-revert*) echo running >state ;;
              "resume paused" | "dompmwakeup pmsuspended") echo running >state ;;
              "shutdown running" | "destroy running" | "destroy crashed") echo shut off >state ;;
              snapshot-list*) [ -e disks ] || echo gold ;;
              domblklist*) cat disks ;;
              vol-pool*) [ -e "./$3" ] && echo images ;;
              "managedsave-remove shut off" | "vol-delete shut off" | "vol-create-as shut off") ;;
              *) exit 1 ;;
            esac
            """;

    @TempDir
    private Path directory = Path.of("");

    private List<String> program(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("driver"), "cd '" + directory + "'\n" + text);
        return List.of("sh", file.toString());
    }

    private PowerDriver script(String text) throws IOException {
        return new ScriptDriver(program(text));
    }

    private static DriverCall call(String machine) {
        return DriverCall.within(Duration.ofMinutes(1), machine, "h1");
    }

    private ProcessHandle hangingChild() throws IOException {
        await().until(() -> Files.exists(directory.resolve("pid")));
        return ProcessHandle.of(Long.parseLong(
                        Files.readString(directory.resolve("pid")).strip()))
                .orElseThrow();
    }

    /** A process that nobody has reaped yet has no command any more. */
    private static void awaitEnd(ProcessHandle process) {
        await().until(() -> process.info().command().isEmpty());
    }

    @Test
    void aScriptGetsOperationMachineAndHostAsArguments() throws Exception {
        PowerDriver driver = script("echo \"$1|$2|$3|$#\" >>calls; echo noise >&2; echo off");

        driver.start(call("vm1"));
        driver.stop(call("vm1"));
        driver.reset(call("vm1"));

        assertThat(driver.state(call("vm1"))).isEqualTo(State.OFF);
        assertThat(Files.readAllLines(directory.resolve("calls")))
                .containsExactly("start|vm1|h1|3", "stop|vm1|h1|3", "reset|vm1|h1|3", "state|vm1|h1|3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--all", "-x", "a b", "a;b", "$(a)", "../a", "a\n", "*"})
    void aNameThatCouldBeAnOptionOrShellSyntaxReachesNoDriver(String name) {
        assertThatIllegalArgumentException().isThrownBy(() -> new DriverCall(name, "h1", 0));
        assertThatIllegalArgumentException().isThrownBy(() -> new DriverCall("vm1", name, 0));
    }

    @Test
    void aFailureSaysWhatFailedButNotWhatTheProgramPrinted() {
        assertThatThrownBy(() -> script("echo password=x >&2; exit 3").start(call("vm1")))
                .hasMessage("'start' exited with status 3; see the broker's log");
        assertThatThrownBy(() -> script("echo password=x").state(call("vm1")))
                .hasMessage("'state' printed neither 'on' nor 'off'");
        assertThatThrownBy(() -> new ScriptDriver(List.of(directory + "/missing")).stop(call("vm1")))
                .hasMessageContaining("status 127");
        assertThatThrownBy(() -> script("head -c 2000000 /dev/zero; sleep 600").stop(call("vm1")))
                .hasMessageContaining("printed more than");
    }

    @Test
    void aCallEndsAtItsDeadlineAndNoneBeginsAfterIt() throws Exception {
        PowerDriver hanging = script("sleep 600");
        DriverCall call = DriverCall.within(Duration.ofMillis(200), "vm1", "h1");

        assertThatThrownBy(() -> hanging.stop(call)).hasMessageContaining("within its timeout");
        assertThatThrownBy(() -> script("touch ran").stop(call)).hasMessageContaining("within its timeout");
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @Test
    void anInterruptKillsTheProgramAndItsChildren() throws Exception {
        PowerDriver hanging = script(HANG);
        FutureTask<State> task = new FutureTask<>(() -> hanging.state(call("vm1")));
        new Thread(task).start();
        ProcessHandle child = hangingChild();

        task.cancel(true);

        awaitEnd(child);
    }

    @Test
    void libvirtCallsAreIdempotentAndAResetLeavesTheDomainOff() throws Exception {
        Files.writeString(directory.resolve("state"), "shut off\n");
        PowerDriver driver = new LibvirtDriver(program(VIRSH), "gold");

        driver.stop(call("vm1"));
        driver.start(call("vm1"));
        driver.start(call("vm1"));
        assertThat(driver.state(call("vm1"))).isEqualTo(State.ON);
        driver.stop(call("vm1"));
        driver.reset(call("vm1"));

        assertThat(driver.state(call("vm1"))).isEqualTo(State.OFF);
        assertThat(changes())
                .containsExactly(
                        "start --domain vm1",
                        "shutdown --domain vm1",
                        "managedsave-remove --domain vm1",
                        "snapshot-revert --domain vm1 --snapshotname gold --force",
                        "destroy --domain vm1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"paused", "pmsuspended", "crashed"})
    void libvirtStartsAndStopsAGuestThatIsNeitherRunningNorOff(String state) throws Exception {
        PowerDriver driver = new LibvirtDriver(program(VIRSH), "gold");
        Path file = Files.writeString(directory.resolve("state"), state);
        driver.start(call("vm1"));
        assertThat(file).hasContent("running");

        Files.writeString(file, state);
        driver.stop(call("vm1"));
        assertThat(file).hasContent("shut off");
    }

    @Test
    void aDomainWithoutSnapshotsGetsFreshOverlaysOnlyIfEachDiskHasABase() throws Exception {
        Files.writeString(directory.resolve("state"), "running");
        Files.writeString(
                directory.resolve("disks"), " file  disk   vda  /a\n file  cdrom  sda  -\n file  disk   vdb  /b c\n");
        Files.createFile(directory.resolve("a.gold"));
        PowerDriver driver = new LibvirtDriver(program(VIRSH), "gold");
        assertThatThrownBy(() -> driver.reset(call("vm1"))).hasMessageContaining("no base image DISK.gold");
        assertThat(changes()).isEmpty();

        Files.createFile(directory.resolve("b c.gold"));
        driver.reset(call("vm1"));

        String create = "vol-create-as --pool=images --name=%1$s --capacity=0 --format=qcow2"
                + " --backing-vol=/%1$s.gold --backing-vol-format=qcow2";
        assertThat(changes())
                .containsExactly(
                        "destroy --domain vm1",
                        "managedsave-remove --domain vm1",
                        "vol-delete --pool images --vol /a",
                        create.formatted("a"),
                        "vol-delete --pool images --vol /b c",
                        create.formatted("b c"));
    }

    private List<String> changes() throws IOException {
        return Files.readAllLines(directory.resolve("calls")).stream()
                .filter(line -> !line.matches("(domstate|snapshot-list|domblklist|vol-pool) .*"))
                .toList();
    }

    @Test
    void libvirtIsNotGivenANumberThatCouldBeTheIdOfAnotherDomain() {
        assertThatThrownBy(() -> new LibvirtDriver(program(VIRSH), "gold").reset(call("101")))
                .hasMessageContaining("UUID");
        assertThat(directory.resolve("calls")).doesNotExist();
    }

    @Test
    void wakeOnLanSendsAMagicPacketAndDoesNothingElse() throws Exception {
        try (DatagramSocket card = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            card.setSoTimeout(10_000);
            PowerDriver driver = new WakeOnLanDriver(new Address("127.0.0.1", card.getLocalPort()));
            DriverCall call = call("52:54:00:AB:cd:01");

            assertThatThrownBy(() -> driver.start(call("pc1"))).hasMessageContaining("needs a MAC address");
            driver.start(call);

            DatagramPacket packet = new DatagramPacket(new byte[200], 200);
            card.receive(packet);
            assertThat(HexFormat.of().formatHex(packet.getData(), 0, packet.getLength()))
                    .isEqualTo("ffffffffffff" + "525400abcd01".repeat(16));
            assertThat(driver.state(call)).isEqualTo(State.UNKNOWN);
            assertThatThrownBy(() -> driver.stop(call)).isInstanceOf(DriverException.class);
            assertThatThrownBy(() -> driver.reset(call)).isInstanceOf(DriverException.class);
        }
    }
}
