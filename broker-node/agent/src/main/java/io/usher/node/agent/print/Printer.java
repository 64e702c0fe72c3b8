package io.usher.node.agent.print;

import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.files.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Usher's CUPS printer, as root sees it through the command line. Blocks; thread-safe. */
public final class Printer {

    public static final String NAME = "Usher-PDF";
    private static final Pattern PRINTING = Pattern.compile(" now printing (\\S+-\\d+)\\.");
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    private final Path root;
    private final Runner runner;

    /** Runs a program, and returns its output. */
    interface Runner {
        String run(List<String> command) throws SessionSourceException;
    }

    /**
     * The printer at one moment.
     *
     * @param active the job that is being printed
     * @param jobs all that are not finished, in order
     */
    public record Queue(boolean isStopped, Optional<PrintJob> active, List<PrintJob> jobs) {}

    /** @param timeout of each command */
    public Printer(Duration timeout) {
        this(Path.of("/"), new BoundedCommand(timeout, MAX_OUTPUT_BYTES)::run);
    }

    Printer(Path root, Runner runner) {
        this.root = root;
        this.runner = runner;
    }

    /** Whether {@code usher host setup} has added it. */
    public boolean isSetUp() {
        return Files.exists(root.resolve("usr/lib/cups/backend/usher"));
    }

    /** Changes with every job. Reading it does not start a CUPS that has gone idle. */
    FileTime lastActivity() throws IOException {
        return Files.getLastModifiedTime(spool());
    }

    public Queue queue() throws SessionSourceException {
        String state = cups("lpstat", List.of("-p", NAME, "-a", NAME));
        List<PrintJob> jobs = PrintJob.parse(cups("lpstat", List.of("-o", NAME)));
        Matcher printing = PRINTING.matcher(state);
        String active = printing.find() ? printing.group(1) : "";
        return new Queue(
                state.contains(NAME + " disabled since") || state.contains(NAME + " not accepting requests"),
                jobs.stream().filter(job -> job.id().equals(active)).findFirst(),
                jobs);
    }

    void cancel(List<PrintJob> jobs) throws SessionSourceException {
        var _ = cups("cancel", jobs.stream().map(PrintJob::id).toList());
    }

    /** By default CUPS keeps them for a day, and the {@code cancel -x} of Debian 12 cannot delete those of one job. */
    void deleteDocumentsOfFinishedJobs() throws SessionSourceException, IOException {
        Set<String> finished = PrintJob.parse(cups("lpstat", List.of("-W", "completed", "-o", NAME))).stream()
                .map(PrintJob::id)
                .collect(Collectors.toSet());
        try (DirectoryStream<Path> documents = Files.newDirectoryStream(spool(), "d[0-9]*-[0-9]*")) {
            for (Path document : documents) {
                String number = document.getFileName().toString().replaceAll("^d0*|-.*", "");
                if (finished.contains(NAME + "-" + number)) {
                    Files.deleteIfExists(document);
                }
            }
        }
    }

    /** Takes the {@link DomainPolicy} back from a CUPS that does not need it, as after an upgrade of either. */
    void retireNeedlessPolicy() throws SessionSourceException, IOException {
        Path file = root.resolve("etc/cups/cupsd.conf");
        String configuration = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        if (!DomainPolicy.isIn(configuration) || DomainPolicy.isNeeded(root)) {
            return;
        }
        var _ = cups("lpadmin", List.of("-p", NAME, "-o", "printer-op-policy=authenticated"));
        // Not deleted: CUPS saves its printers late, and one whose policy is gone believes any user name.
        AtomicFile.replaceDurably(file, next -> {
            Files.writeString(next, DomainPolicy.restrictIn(configuration), StandardCharsets.ISO_8859_1);
            AtomicFile.keepAccess(file, next);
        });
    }

    private Path spool() {
        return root.resolve("var/spool/cups");
    }

    /** Has the user's session helpers say that printing has failed, as the backend does. */
    void reportFailure(String user) throws SessionSourceException {
        String script = "cd /run/user/$(id -u) 2>/dev/null || exit 0; touch usher-print-failed";
        var _ = runner.run(List.of("runuser", "-u", user, "--", "sh", "-c", script));
    }

    /** The socket is named, since client.conf may name a print server. */
    private String cups(String program, List<String> arguments) throws SessionSourceException {
        String socket = root.resolve("run/cups/cups.sock").toString();
        return runner.run(Stream.concat(Stream.of("env", "LC_ALL=C", program, "-h", socket), arguments.stream())
                .toList());
    }
}
