package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts that already have printers, or a broken CUPS. The stories on Debian use the real one. */
class PrintQueueTest {
    private static final String ORIGINAL =
            "<Policy authenticated>\n  <Limit Send-Document Hold-Job>\n  </Limit>\n</Policy>\n";

    @TempDir
    private Path folder;

    private SampleMachine machine;
    private PrintQueue queue;
    private Path calls;

    @BeforeEach
    void installCups() throws IOException {
        machine = new SampleMachine(folder);
        queue = new PrintQueue(machine.folders(), machine.programs());
        calls = machine.file("calls", "");
        Path printers = machine.file("printers", "");
        machine.file("run/cups/cups.sock", "");
        machine.file("usr/lib/cups/backend/ipp", "");
        machine.program("lpstat", "#!/bin/sh\ncat " + printers);
        machine.program(
                "lpadmin", "#!/bin/sh\necho $2 >>" + calls + "\necho device for Usher-PDF: usher:/ >>" + printers);
    }

    @Test
    void isAddedOnceAndDoesNotBecomeTheDefaultBesideOtherPrinters() throws IOException {
        machine.file("printers", "device for Usher-PDF-2: ipp://office.example/Usher-PDF\n");

        assertThat(run(List.of(queue.add()))).startsWith("done ");
        assertThat(run(List.of(queue.add()))).startsWith("as is ");

        assertThat(Files.readAllLines(calls)).containsExactly("-pUsher-PDF");
    }

    @Test
    void leavesAnotherPrinterOfTheSameNameAlone() throws IOException {
        machine.file("printers", "device for usher-pdf: ipp://office.example/\n");

        assertThat(run(List.of(queue.add()))).contains("another printer has this name");
        run(queue.remove());

        assertThat(calls).isEmptyFile();
    }

    @Test
    void saysWhatIsLeftIfCupsFailsToRemoveIt() throws IOException {
        run(List.of(queue.add()));
        machine.program("lpadmin", "#!/bin/sh\nexit 1");

        assertThat(run(queue.remove())).startsWith("to do ").contains("lpadmin -x Usher-PDF");
        assertThat(queue.remove()).isEmpty();
    }

    @Test
    void aHostWhoseNamesHaveADomainGetsAPolicyUntilItLeaves() throws IOException {
        Path cups = machine.file("etc/cups/cupsd.conf", ORIGINAL);
        machine.file("usr/sbin/cupsd", "\0CUPS/2.4.2 IPP/2.1\0");
        machine.program("systemctl", "#!/bin/sh\n");
        run(List.of(queue.add()));
        assertThat(cups).hasContent(ORIGINAL);

        machine.file("etc/sssd/sssd.conf", "[domain/corp.example]\nuse_fully_qualified_names = True\n");
        assertThat(run(List.of(queue.add()))).startsWith("done ");
        assertThat(run(List.of(queue.add()))).startsWith("as is ");
        assertThat(cups).content().startsWith(ORIGINAL).contains("<Policy usher>", "<Limit Hold-Job>");

        run(queue.remove());
        assertThat(cups).hasContent(ORIGINAL);
    }

    @Test
    void aCupsThatRecognizesSuchOwnersGetsNoPolicy() throws IOException {
        Path cups = machine.file("etc/cups/cupsd.conf", ORIGINAL);
        machine.file("usr/sbin/cupsd", "\0CUPS/2.4.10 IPP/2.1\0");
        machine.file("etc/passwd", "ben@corp.example:x:1001:1001::/home/ben:/bin/sh\n");
        machine.program("systemctl", "#!/bin/sh\n");

        run(List.of(queue.add()));

        assertThat(cups).hasContent(ORIGINAL);
    }

    private static String run(List<SetupStep> steps) {
        StringWriter out = new StringWriter();
        assertThat(new SetupPlan(steps).carryOut(new PrintWriter(out))).isEmpty();
        return out.toString();
    }
}
