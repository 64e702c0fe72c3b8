package io.usher.node.agent.print;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the output of CUPS 2.4. The stories on Debian use the real one. */
@SuppressWarnings("NullAway.Init")
class PrintLimitsTest {
    private final List<String> pending = new ArrayList<>();
    private final List<String> finished = new ArrayList<>();
    private final List<String> done = new ArrayList<>();
    private String state = "is idle.";
    private long nanos;
    private int listings;
    private PrintLimits limits;
    private Path spool;
    private Path root;

    @BeforeEach
    void setUp(@TempDir Path folder) throws IOException {
        root = folder;
        Files.createDirectories(root.resolve("usr/lib/cups/backend/usher"));
        spool = Files.createDirectories(root.resolve("var/spool/cups"));
        limits = new PrintLimits(new Printer(root, this::run), new Ticker() {
            @Override
            public long read() {
                return nanos;
            }
        });
    }

    private String run(List<String> command) {
        if (command.contains("lpstat")) {
            listings++;
            return command.contains("-p")
                    ? "printer Usher-PDF " + state + "  enabled since Mon Jan  4 08:00:00 2027\n"
                    : String.join("\n", command.contains("completed") ? finished : pending);
        }
        done.add(
                command.contains("cancel") || command.contains("lpadmin")
                        ? String.join(" ", command.subList(5, command.size()))
                        : "tell " + command.get(2));
        return "";
    }

    private static String job(int id, String user, long bytes) {
        return String.format(Locale.ROOT, "%-23s %-13s %8d   Mon Jan  4 08:00:00 2027", "Usher-PDF-" + id, user, bytes);
    }

    @Test
    void aJobThatNeverEndsTakesTheOthersOfItsUserWithIt() {
        state = "now printing Usher-PDF-1.";
        pending.addAll(List.of(job(1, "CORP\\john doe", 1024), job(2, "vera", 1024), job(3, "CORP\\john doe", 1024)));

        limits.tick();
        nanos += PrintLimits.MAX_TIME.toNanos();
        limits.tick();
        assertThat(done).isEmpty();
        nanos++;
        limits.tick();

        assertThat(done).containsExactly("Usher-PDF-1 Usher-PDF-3", "tell CORP\\john doe");
    }

    @Test
    void eachUserHasANumberOfJobsAndASize() {
        IntStream.rangeClosed(1, PrintLimits.MAX_JOBS + 1)
                .forEach(id -> pending.add(job(id, "ben@corp.example", 1024)));
        pending.addAll(List.of(job(60, "vera", PrintLimits.MAX_BYTES + 1), job(61, "vera", 1024)));

        limits.tick();

        assertThat(done).containsExactly("Usher-PDF-51 Usher-PDF-60", "tell ben@corp.example", "tell vera");
    }

    @Test
    void onlyTheDocumentsOfThisPrintersFinishedJobsAreDeleted() throws IOException {
        finished.add(job(70, "vera", 1024));
        for (String file : List.of("c00070", "d00070-001", "d00070-002", "d00007-001", "d00700-001")) {
            Files.createFile(spool.resolve(file));
        }

        limits.tick();

        assertThat(spool.toFile().list()).containsExactlyInAnyOrder("c00070", "d00007-001", "d00700-001");
    }

    @Test
    void aCupsThatRecognizesOwnersWithADomainStopsTakingDocumentsFromAnyone() throws IOException {
        Path configuration = installWithPolicy("2.4.10");

        limits.tick();

        assertThat(done).containsExactly("-p Usher-PDF -o printer-op-policy=authenticated");
        assertThat(configuration).content().contains("<Policy usher>").doesNotContain("valid-user");
    }

    @Test
    void theCupsOfDebian12KeepsThePolicy() throws IOException {
        Path configuration = installWithPolicy("2.4.2");

        limits.tick();

        assertThat(done).isEmpty();
        assertThat(configuration).content().contains("valid-user");
    }

    /** Returns cupsd.conf as release 1.0.0 left it. */
    private Path installWithPolicy(String version) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve("usr/sbin")).resolve("cupsd"), "CUPS/" + version + " IPP");
        return Files.writeString(
                Files.createDirectories(root.resolve("etc/cups")).resolve("cupsd.conf"), """
                # Added by 'usher host setup'.
                <Policy usher>
                  <Limit Send-Document>
                    AuthType Default
                    Require valid-user
                    Order deny,allow
                  </Limit>
                </Policy>
                """);
    }

    @Test
    void anIdleCupsIsLeftAlone() {
        limits.tick();
        listings = 0;

        limits.tick();

        assertThat(listings).isZero();
    }
}
