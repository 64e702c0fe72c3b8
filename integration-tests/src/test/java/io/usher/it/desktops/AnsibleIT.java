package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.cluster.OsProcess;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the example playbook with its inventory on five fresh Debian machines. */
@Stories
@Tag("desktops")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class AnsibleIT {
    private static final Path EXAMPLE = InstalledMachines.SOURCE_TREE.resolve("broker-node/src/main/package/ansible");
    private static final String TOKEN = "usher_[A-Za-z0-9_-]{40}";
    private static final int TASK_FAILED = 2;

    private final Workspace workspace;
    private final Path folder;
    private final List<LabServer> servers = new ArrayList<>();

    AnsibleIT(Workspace workspace) {
        this.workspace = workspace;
        this.folder = workspace.folder().toAbsolutePath();
    }

    @Test
    void setsUpASiteAndChangesNothingInASecondRun() throws IOException {
        InstalledMachines machines = bootMachines();
        LabServer workstation = servers.get(servers.size() - 1);
        assertThat(play(TASK_FAILED, "--limit=m1", "--extra-vars=usher_virtual_ip=nonsense"))
                .containsPattern("FAILED.*error: .*nonsense");

        play(0);

        assertThat(workstation.type("usher cluster status").lines())
                .filteredOn(line -> line.matches("m\\d .* (PRIMARY|SECONDARY) .*"))
                .hasSize(3);
        assertThat(workstation.type("usher assign --user alice desktop")).containsPattern("HOST +h1");
        await().atMost(InstalledSite.LIMIT)
                .untilAsserted(() -> assertThat(onEachMachine("ip -brief address"))
                        .anyMatch(addresses -> addresses.contains(InstalledSite.VIRTUAL_IP)));
        assertThat(String.join("", onEachMachine("journalctl"))).doesNotContainPattern(TOKEN);
        String passphrase = Files.readString(folder.resolve("bremen-backup-passphrase"));
        assertThat(passphrase).matches("[a-z2-7-]{29}");
        assertThat(String.join("", onEachMachine("journalctl"))).doesNotContain(passphrase);
        List<String> before = state(workstation);

        assertThat(play(0).lines())
                .filteredOn(line -> line.contains(" changed=0 "))
                .hasSameSizeAs(servers);

        assertThat(state(workstation)).isEqualTo(before);

        // To the playbook, m1 now looks like a replacement.
        machines.type("m1", "rm /etc/usher/ansible-broker.done");
        assertThat(play(TASK_FAILED, "--limit=m1")).contains("The site already exists.");
    }

    private InstalledMachines bootMachines() throws IOException {
        DesktopLab lab = workspace.keep(DesktopLab.start(InstalledMachines.SOURCE_TREE, List.of()));
        InstalledMachines machines = new InstalledMachines(lab, folder);
        workspace.<AutoCloseable>keep(machines::saveLogs);
        Path variables = Files.createDirectory(folder.resolve("host_vars"));
        for (String name : List.of("m1", "m2", "m3", "h1", "me")) {
            LabServer server = machines.bootDebian(name, name.equals("h1"));
            servers.add(server);
            Files.writeString(variables.resolve(name + ".yml"), """
                    ansible_user: root
                    ansible_python_interpreter: /usr/bin/python3
                    ansible_pipelining: true
                    ansible_ssh_transfer_method: piped
                    ansible_ssh_executable: %s
                    """.formatted(sshSubstitute(server)));
        }
        for (String deb : List.of("usher.deb", "usher-host.deb")) {
            Files.copy(servers.get(0).file("/root/" + deb), folder.resolve(deb));
        }
        for (String file : List.of("site.yml", "inventory.yml")) {
            Files.copy(EXAMPLE.resolve(file), folder.resolve(file));
        }
        return machines;
    }

    /** Lab machines have no SSH server. The last argument of ssh is the remote command. */
    private Path sshSubstitute(LabServer server) throws IOException {
        Path script = Files.writeString(folder.resolve("ssh-" + server.name()), """
                #!/bin/bash
                exec %s%s "export USHER_TIMEOUT=60s; ${!#}"
                """.formatted(
                        InstalledMachines.HIGH_PRIORITY,
                        String.join(" ", server.machine().shell())));
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    /** Returns the verbose output. The lab has no mirror from which to update the package lists. */
    private String play(int expectedStatus, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of("env", "--chdir=" + folder, "HOME=" + folder, "LC_ALL=C.UTF-8"));
        command.addAll(List.of("ansible-playbook", "-v", "-i", "inventory.yml", "site.yml", "--skip-tags=apt-update"));
        command.add("--extra-vars=usher_virtual_ip=" + InstalledSite.VIRTUAL_IP);
        command.addAll(List.of(options));
        Path log = Files.createTempFile(folder, "ansible", ".log");
        OsProcess ansible = OsProcess.start("ansible-playbook", command, log);
        workspace.<AutoCloseable>keep(ansible::kill);
        int status = ansible.awaitEnd(Duration.ofMinutes(20));
        String output = Files.readString(log);
        assertThat(status).as(output).isEqualTo(expectedStatus);
        assertThat(output).doesNotContainPattern(TOKEN);
        return output;
    }

    /** Processes, files, settings and tokens: Ansible counts only the changes that the playbook reports. */
    private List<String> state(LabServer workstation) {
        List<String> state = new ArrayList<>(onEachMachine("""
                systemctl show --property=MainPID usher-broker usher-gateway usher-agent xrdp &&
                find /etc/usher /etc/xrdp /var/lib/dpkg/status -type f -printf '%p %T@\\n'
                """));
        state.add(workstation.type("usher export && usher token list -o name && cat .config/usher/*/client.crt"));
        return state;
    }

    private List<String> onEachMachine(String line) {
        return servers.stream().map(server -> server.type(line)).toList();
    }
}
