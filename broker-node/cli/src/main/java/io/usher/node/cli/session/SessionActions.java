package io.usher.node.cli.session;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.host.ActionRequest;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.SessionTable;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.DisconnectSessionRequest;
import io.usher.proto.v1.DisconnectSessionResponse;
import io.usher.proto.v1.RequestActionsRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** What can be done with one session or with many. */
final class SessionActions {

    private SessionActions() {}

    /** Which sessions. */
    static final class Target {
        @Parameters(
                arity = "0..1",
                paramLabel = "SESSION",
                converter = NameConverter.Session.class,
                description = "One session. Without it, all sessions that match every given filter.")
        private Optional<String> session = Optional.empty();

        @Mixin
        private SessionCommand.Filter filter;

        /** Refuses a request for all sessions of the site. */
        void check(CommandSpec spec) {
            if (session.isEmpty() && !isFiltered()) {
                throw new ParameterException(spec.commandLine(), "specify a session, or give --user, --host or --pool");
            }
        }

        RequestActionsRequest.Builder request(Action.Kind kind, CommandSpec spec) {
            check(spec);
            return RequestActionsRequest.newBuilder()
                    .setKind(kind)
                    .setSession(session.orElse(""))
                    .setUser(filter.user())
                    .setHost(filter.host())
                    .setPool(filter.pool());
        }

        boolean isFiltered() {
            return !(filter.user() + filter.host() + filter.pool()).isEmpty();
        }

        Optional<String> session() {
            return session;
        }

        String text() {
            return session.orElseGet(() -> "every session"
                    + of(" of user ", filter.user())
                    + of(" on ", filter.host())
                    + of(" in ", filter.pool()));
        }

        private static String of(String words, String value) {
            return value.isEmpty() ? "" : words + value;
        }
    }

    /** Disconnects clients. */
    @Command(
            name = "disconnect",
            description = "Disconnect the clients of sessions; the sessions keep running.",
            footer = {"  usher session disconnect s-41-0", "  usher session disconnect --host h1"})
    static final class Disconnect extends ChangeCommand {
        @Mixin
        private Target target;

        @Mixin
        private ActionRequest request;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            if (target.session().isPresent() && !target.isFiltered() && !request.isTimed()) {
                DisconnectSessionResponse response = broker.call(
                        SessionServiceGrpc.getDisconnectSessionMethod(),
                        DisconnectSessionRequest.newBuilder()
                                .setName(target.session().get())
                                .build());
                printer.one(response, response.getSession(), SessionTable.at(now()));
                printer.summary(
                        ChangeVerb.REQUEST,
                        "a disconnect of session " + Wording.id(target.session().get()));
                return ExitCode.DONE;
            }
            return request.send(broker, printer, target.request(Action.Kind.KIND_DISCONNECT, spec()), now());
        }
    }

    /** Logs users off. */
    @Command(
            name = "log-off",
            description = "End sessions as if their users had logged off.",
            footer = {"  usher session log-off s-41-0 --yes", "  usher session log-off --pool lab --yes"})
    static final class LogOff extends DestructiveCommand {
        @Mixin
        private Target target;

        @Mixin
        private ActionRequest request;

        @Override
        public void check() {
            target.check(spec());
        }

        @Override
        public String question() {
            return "Log off " + target.text() + "? Unsaved work is lost.";
        }

        @Override
        public ExitCode change(BrokerClient broker, Printer printer) {
            return request.send(broker, printer, target.request(Action.Kind.KIND_LOG_OFF, spec()), now());
        }
    }

    /** Ends sessions by force. */
    @Command(
            name = "reset",
            description = "End sessions by force, if logging off does not work.",
            footer = {"  usher session reset s-41-0 --yes", "  usher session reset --user alice --yes"})
    static final class Reset extends DestructiveCommand {
        @Mixin
        private Target target;

        @Mixin
        private ActionRequest request;

        @Override
        public void check() {
            target.check(spec());
        }

        @Override
        public String question() {
            return "End " + target.text() + " by force? Unsaved work is lost.";
        }

        @Override
        public ExitCode change(BrokerClient broker, Printer printer) {
            return request.send(broker, printer, target.request(Action.Kind.KIND_RESET, spec()), now());
        }
    }

    /** Shows users a message. */
    @Command(
            name = "message",
            description = "Show a message to connected users.",
            footer = {
                "  usher session message s-41-0 --text 'Your printer is ready.'",
                "  usher session message --pool office --title Tonight --text 'We close at ten.'"
            })
    static final class Message extends ChangeCommand {
        @Mixin
        private Target target;

        @Option(names = "--title", paramLabel = "TEXT", description = "Title, at most 128 characters.")
        private Optional<String> title = Optional.empty();

        @Option(
                names = "--text",
                paramLabel = "TEXT",
                required = true,
                description = "Text of the message, at most 1000 characters.")
        private String text = "";

        @Mixin
        private ActionRequest request;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            return request.send(
                    broker,
                    printer,
                    target.request(Action.Kind.KIND_MESSAGE, spec())
                            .setTitle(title.orElse(""))
                            .setText(text),
                    now());
        }
    }
}
