package io.usher.node.power.clone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.model.power.Presence;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.DriverProgram;
import io.usher.node.power.DriverSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract with scripts, and the definition of a libvirt clone. {@code TemplateStories} has real machines. */
class CloneDriverTest {
    private static final Mark MARK = new Mark("main", "lab-001", "0badc0de-0000-4000-8000-000000000001");
    private static final CloneOrder ORDER = new CloneOrder("image", MARK, false, "lab-001 usher_secret");

    private static final String TEMPLATE = """
            <domain type='kvm'>
              <name>image</name><uuid>11111111-1111-4111-8111-111111111111</uuid>
              <os><type>hvm</type><nvram template='/usr/share/OVMF/VARS.fd'>/nvram/image.fd</nvram></os>
              <devices>
                <disk type='file' device='disk'>
                  <driver type='raw'/><source file='/images/image.img'/><target dev='vda'/>
                </disk>
                <disk type='file' device='cdrom'><source file='/iso/debian.iso'/><target dev='sda'/></disk>
                <interface type='bridge'><mac address='52:54:00:00:00:01'/></interface>
                <graphics type='vnc' port='5901' autoport='no' passwd='kept'/>
              </devices>
            </domain>
            """;

    private static CloneDriver script(String text) {
        return CloneDriver.of(new DriverSettings.Script(List.of("sh", "-c", text, "driver")))
                .orElseThrow();
    }

    private static DriverCall call() {
        return DriverCall.within(Duration.ofMinutes(1), "vm1", "lab-001");
    }

    @ParameterizedTest
    @CsvSource({
        "absent, ABSENT",
        "busy, BUSY",
        "unmarked, FOREIGN",
        "usher:main:lab-001:0badc0de-0000-4000-8000-000000000001, OURS",
        "usher:main:lab-001:0badc0de-0000-4000-8000-000000000002, FOREIGN",
        "usher:copy:lab-001:0badc0de-0000-4000-8000-000000000001, FOREIGN"
    })
    void onlyTheWholeMarkMakesAMachineOurs(String printed, Presence expected) throws Exception {
        assertThat(script("printf '%s\\r\\n' " + printed).inspect(call(), MARK)).isEqualTo(expected);
    }

    /** As a script that was written before templates, and ignores or refuses what it does not know. */
    @ParameterizedTest
    @ValueSource(strings = {"true", "echo off", "echo absent; exit 1"})
    void anAnswerThatIsNotUnderstoodIsNeverAbsent(String text) {
        assertThatThrownBy(() -> script(text).inspect(call(), MARK)).isInstanceOf(DriverException.class);
    }

    @Test
    void theSeedGoesToStandardInputAndNotIntoArguments(@TempDir Path folder) throws Exception {
        Path seen = folder.resolve("seen");

        script("{ echo \"$*\"; cat; } >" + seen).create(call(), ORDER);

        assertThat(Files.readAllLines(seen))
                .startsWith("create vm1 lab-001")
                .contains("template=image", "mark=" + MARK.text(), "full=false", "seed=lab-001 usher_secret");
    }

    @Test
    void aLibvirtCloneSharesNothingWritableWithItsTemplate() throws Exception {
        String xml = new LibvirtDomain(TEMPLATE).toClone("lab-001-0badc0de", ORDER, List.of("default"));
        LibvirtDomain clone = new LibvirtDomain(xml);

        assertThat(clone.name()).isEqualTo("lab-001-0badc0de");
        assertThat(clone.mark()).isEqualTo(MARK.text());
        assertThat(clone.pools()).containsExactly("default");
        assertThat(clone.disks())
                .containsExactly(new LibvirtDomain.Disk("vda", "/images/" + MARK.uuid() + "-vda.qcow2", "qcow2"));
        assertThat(xml)
                .contains("/iso/debian.iso", MARK.mac(0), "passwd=\"kept\"", "<nvram template=\"/nvram/image.fd\"/>")
                .doesNotContain("11111111", "52:54:00", "5901");
    }

    @Test
    void aFullCopyOfARawDiskHasAnEndingThatAppArmorKnows() throws Exception {
        String xml = new LibvirtDomain(TEMPLATE).toClone("c", new CloneOrder("image", MARK, true, ""), List.of());

        assertThat(new LibvirtDomain(xml).volume("vda")).isEqualTo(MARK.uuid() + "-vda.img");
    }

    /** The forms in which libvirt 11.3 prints the variables. */
    @ParameterizedTest
    @ValueSource(strings = {">/nvram/image.fd", " type='file'> <source file='/nvram/image.fd'/> "})
    void aUefiCloneHasTheTemplatesLoaderAndACopyOfItsVariables(String variables) throws Exception {
        String template = """
                <domain><os firmware='efi'>
                  <firmware><feature enabled='yes' name='secure-boot'/></firmware>
                  <loader type='pflash'>/OVMF/CODE.fd</loader>
                  <nvram template='/OVMF/VARS.fd' templateFormat='raw' format='qcow2'%s</nvram>
                </os></domain>""".formatted(variables);

        assertThat(new LibvirtDomain(template).toClone("c", ORDER, List.of()))
                .contains(">/OVMF/CODE.fd<")
                .contains("<nvram format=\"qcow2\" template=\"/nvram/image.fd\" templateFormat=\"qcow2\"/>")
                .doesNotContain("firmware");
    }

    @Test
    void theCheckFailsIfLibvirtRefusesAClone() {
        String virsh = """
                case $1 in
                  list) echo vm1 ;;
                  domstate) echo shut off ;;
                  dumpxml) echo "$0" ;;
                  define) exit 1 ;;
                esac""";
        CloneDriver driver = new LibvirtClones(new DriverProgram(List.of("sh", "-c", virsh, TEMPLATE)));

        assertThatThrownBy(() -> driver.check(call(), false)).hasMessageContaining("'define' exited");
    }

    @Test
    void uefiVariablesThatCannotBeCopiedAreNotShared() throws Exception {
        LibvirtDomain template =
                new LibvirtDomain("<domain><os><nvram type='block'><source dev='/dev/vg/vars'/></nvram></os></domain>");

        assertThatThrownBy(() -> template.toClone("c", ORDER, List.of())).hasMessageContaining("not in a file");
    }
}
