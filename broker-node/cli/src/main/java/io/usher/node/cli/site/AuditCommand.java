package io.usher.node.cli.site;

import com.google.protobuf.Timestamp;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.WatchStartOption;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.AuditTable;
import io.usher.node.cli.security.LockoutOption;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.ListAuditEntriesRequest;
import io.usher.proto.v1.ListAuditEntriesResponse;
import io.usher.proto.v1.RevertChangeRequest;
import io.usher.proto.v1.RevertChangeResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs for the audit trail. */
@Command(
        name = "audit",
        mixinStandardHelpOptions = true,
        description = "Read the audit trail: who changed what, when and from where. Every broker has the same one.")
@Subcommands({AuditCommand.ListAll.class, AuditCommand.Follow.class, AuditCommand.Revert.class})
public final class AuditCommand extends CommandGroup {

    /** Which entries. */
    public static final class Filter {
        @Option(
                names = "--identity",
                paramLabel = "IDENTITY",
                description = "Only changes by this identity, such as cn:alice.")
        private String identity = "";

        @Option(
                names = "--command",
                paramLabel = "COMMAND",
                description = "Only changes by this command, such as UpdatePool.")
        private String command = "";

        @Option(
                names = "--object",
                paramLabel = "OBJECT",
                description = "Only changes of this object, such as pools/office.")
        private String object = "";

        ListAuditEntriesRequest.Builder request() {
            return ListAuditEntriesRequest.newBuilder()
                    .setIdentity(identity)
                    .setCommand(command)
                    .setObject(object);
        }
    }

    /** Shows what is kept. */
    @Command(
            name = "list",
            description = {
                "Show the latest 10,000 changes, the oldest first. With -o json, each change has the values"
                        + " before and after.",
                "--verify checks that no entry was changed or removed: if one was, the exit code is 8."
            },
            footer = {
                "  usher audit list --identity cn:alice --since 24h",
                "  usher audit list --verify -o json > audit.json"
            })
    static final class ListAll extends ReadCommand {
        @Mixin
        private Filter filter;

        @Mixin
        private PageReader pages;

        @Option(
                names = "--since",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = "Only changes of the last hours or days, as in 24h. Default: all.")
        private Optional<Duration> since = Optional.empty();

        @Option(names = "--verify", description = "Verify the hash chain of the entries.")
        private boolean verify;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListAuditEntriesRequest.Builder request =
                    filter.request().setVerify(verify).setConsistency(consistency());
            since.map(now()::minus).map(ListAll::timestamp).ifPresent(request::setStartTime);
            ListAuditEntriesResponse response =
                    pages.readLatest(broker, AuditServiceGrpc.getListAuditEntriesMethod(), request.build());
            printer.list(response, response.getEntriesList(), AuditTable.view());
            if (printer.isForPeople() && response.getForgottenCount() > 0) {
                printer.line(response.getForgottenCount() + " older changes, up to revision "
                        + response.getForgottenRevision() + ", are no longer kept");
            }
            if (!response.getBrokenPosition().isEmpty()) {
                throw new CommandFailedException(
                        ExitCode.NO,
                        "the audit trail is broken at " + response.getBrokenPosition(),
                        "the entry does not match the hash of the previous one",
                        "compare with another broker by using --server, and see 'usher cluster digest'");
            }
            return ExitCode.DONE;
        }

        private static Timestamp timestamp(Instant instant) {
            return Timestamp.newBuilder()
                    .setSeconds(instant.getEpochSecond())
                    .setNanos(instant.getNano())
                    .build();
        }
    }

    /** Shows changes as they happen. */
    @Command(
            name = "watch",
            description = {
                "Show changes as they happen, without gaps or repeats, until interrupted. Fails over to another"
                        + " broker if needed.",
                "With -o json, each line is a change."
            },
            footer = "  usher audit watch -o json | jq -c .changes[]")
    static final class Follow extends ClientCommand {
        private static final Duration PAUSE = Duration.ofMillis(500);

        @Mixin
        private WatchStartOption beginning;

        @Mixin
        private Filter filter;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            AuditTable.Streamed view = new AuditTable.Streamed(printer);
            long shown = beginning.revision();
            String token = "";
            while (true) {
                ListAuditEntriesResponse page = broker.call(
                        AuditServiceGrpc.getListAuditEntriesMethod(),
                        filter.request()
                                .setAfterRevision(shown)
                                .setPageToken(token)
                                .build());
                requireAll(page, shown);
                view.begin();
                page.getEntriesList().forEach(printer.whileRead(view::show));
                token = page.getNextPageToken();
                if (token.isEmpty()) {
                    // The last page tells everything up to its revision.
                    shown = Math.max(shown, page.getHeader().getRevision());
                    if (!pause()) {
                        return ExitCode.DONE;
                    }
                }
            }
        }

        private static void requireAll(ListAuditEntriesResponse page, long shown) {
            if (shown > 0 && page.getForgottenRevision() > shown) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "changes after revision " + shown + " are no longer kept",
                        "the oldest ones up to revision " + page.getForgottenRevision() + " made room for newer ones",
                        "start without --after-revision to see the remaining changes");
            }
        }

        private static boolean pause() {
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
                return true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    /** Reverts a change. */
    @Command(
            name = "revert",
            description = {
                "Revert a change with a new change: settings get their old values, new objects are removed, and"
                        + " removed objects are created again.",
                "Refused if a later change has set one of the same fields."
            },
            footer = {"  usher audit list --object pools/office", "  usher audit revert 812 --yes"})
    static final class Revert extends DestructiveCommand {
        @Parameters(
                paramLabel = "REVISION",
                description = "The change, as 'usher audit list' shows it; 812-1 if revision 812 has several.")
        private String revision = "";

        @Mixin
        private LockoutOption lockout;

        @Override
        public String caution() {
            return "overwrites current settings";
        }

        @Override
        public String question() {
            return "Revert change " + revision + "?";
        }

        @Override
        public ExitCode change(BrokerClient broker, Printer printer) {
            RevertChangeRequest request =
                    RevertChangeRequest.newBuilder().setPosition(revision).build();
            RevertChangeResponse response =
                    broker.call(AuditServiceGrpc.getRevertChangeMethod(), lockout.addTo(request, this));
            LockoutOption.warn(this, response.getWarningsList());
            printer.removed(response, response.getObject());
            printer.summary(ChangeVerb.REVERT, "change " + revision + " of " + response.getObject());
            return ExitCode.DONE;
        }
    }
}
