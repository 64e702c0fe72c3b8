package io.usher.node.cli.session;

import com.google.common.collect.Iterators;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.UserConverter;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.SessionTable;
import io.usher.node.cli.verb.GetCommand;
import io.usher.proto.v1.EndSessionRequest;
import io.usher.proto.v1.EndSessionResponse;
import io.usher.proto.v1.GetSessionResponse;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.ListSessionsResponse;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import java.util.Iterator;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The verbs for sessions. They begin with {@code usher assign}. */
@Command(
        name = "session",
        mixinStandardHelpOptions = true,
        description = "Manage sessions: users' running desktops and applications. 'usher assign' starts one.")
@Subcommands({
    SessionCommand.ListAll.class,
    SessionCommand.Get.class,
    SessionActions.Disconnect.class,
    SessionActions.LogOff.class,
    SessionActions.Message.class,
    SessionActions.Reset.class,
    SessionCommand.End.class
})
public final class SessionCommand extends CommandGroup {

    /** Which sessions are wanted. */
    public static final class Filter {
        @Option(
                names = "--user",
                paramLabel = "USER",
                converter = UserConverter.class,
                description = "Only sessions of this user.")
        private Optional<String> user = Optional.empty();

        @Option(
                names = "--host",
                paramLabel = "HOST",
                converter = NameConverter.Host.class,
                description = "Only sessions on this host.")
        private Optional<String> host = Optional.empty();

        @Option(
                names = "--pool",
                paramLabel = "POOL",
                converter = NameConverter.Pool.class,
                description = "Only sessions in this pool.")
        private Optional<String> pool = Optional.empty();

        public String user() {
            return user.orElse("");
        }

        public String host() {
            return host.orElse("");
        }

        public String pool() {
            return pool.orElse("");
        }
    }

    /** Brokers list no sessions that have ended. */
    static final class OpenStates implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Iterators.filter(new WordConverter.SessionState().iterator(), word -> !word.equals("ended"));
        }
    }

    /** Which sessions are to be shown. Actions have fewer filters: they need a user, a host or a pool. */
    public static final class Shown {
        @Mixin
        private Filter filter;

        @Option(
                names = "--resource",
                paramLabel = "RESOURCE",
                converter = NameConverter.Resource.class,
                description = "Only sessions in which this resource was opened.")
        private Optional<String> resource = Optional.empty();

        @Option(
                names = "--state",
                paramLabel = "STATE",
                converter = WordConverter.SessionState.class,
                completionCandidates = OpenStates.class,
                description =
                        "Only sessions in this state: ${COMPLETION-CANDIDATES}. 'session watch' also takes ended.")
        private Optional<Session.State> state = Optional.empty();

        @Option(
                names = "--client",
                paramLabel = "CLIENT",
                description = "Only sessions whose client has this machine name or address, or an address in this"
                        + " network, as in 10.1.0.0/16.")
        private Optional<String> client = Optional.empty();

        public Filter filter() {
            return filter;
        }

        public String resource() {
            return resource.orElse("");
        }

        public Session.State state() {
            return state.orElse(Session.State.STATE_UNSPECIFIED);
        }

        public String client() {
            return client.orElse("");
        }
    }

    /** Shows sessions. */
    @Command(
            name = "list",
            description = "Show live sessions, all or those that match every given filter.",
            footer = {
                "  usher session list --user alice",
                "  usher session list --host h1 --state active -o wide",
                "  usher session list --resource writer --client 10.1.0.0/16",
                "  usher session list -o json --stale"
            })
    static final class ListAll extends ReadCommand {
        @Mixin
        private Shown shown;

        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            if (shown.state() == Session.State.STATE_ENDED) {
                throw new ParameterException(
                        spec().commandLine(),
                        "this list shows live sessions only; 'usher session get SESSION' shows one that ended"
                                + " recently, and 'usher watch sessions --state ended' shows sessions as they end");
            }
            ListSessionsResponse response = pages.read(
                    broker,
                    SessionServiceGrpc.getListSessionsMethod(),
                    ListSessionsRequest.newBuilder()
                            .setUser(shown.filter().user())
                            .setHost(shown.filter().host())
                            .setPool(shown.filter().pool())
                            .setResource(shown.resource())
                            .setState(shown.state())
                            .setClient(shown.client())
                            .setConsistency(consistency())
                            .build());
            printer.list(response, response.getSessionsList(), SessionTable.at(now()));
            return ExitCode.DONE;
        }
    }

    /** Shows one session. */
    @Command(
            name = "get",
            description = "Show one session, even if it ended recently.",
            footer = "  usher session get s-41-0")
    static final class Get extends GetCommand {
        @Parameters(paramLabel = "SESSION", converter = NameConverter.Session.class, description = "The session.")
        private String name;

        @Override
        protected Lookup<?, ?, ?> lookup() {
            return new Lookup<>(
                    SessionServiceGrpc.getGetSessionMethod(),
                    name,
                    GetSessionResponse::getSession,
                    SessionTable.at(now()));
        }
    }

    /** Ends a session. */
    @Command(
            name = "end",
            description = "End a session. It has ended when 'usher session get' shows ENDED.",
            footer = "  usher session end s-41-0 --yes")
    static final class End extends DestructiveCommand {
        @Parameters(paramLabel = "SESSION", converter = NameConverter.Session.class, description = "The session.")
        private String name;

        @Override
        public String question() {
            return "End " + name + "? Unsaved work in it is lost.";
        }

        @Override
        public ExitCode change(BrokerClient broker, Printer printer) {
            EndSessionResponse response = broker.call(
                    SessionServiceGrpc.getEndSessionMethod(),
                    EndSessionRequest.newBuilder().setName(name).build());
            printer.one(response, response.getSession(), SessionTable.at(now()));
            printer.summary(ChangeVerb.REQUEST, "the end of session " + Wording.id(name));
            return ExitCode.DONE;
        }
    }
}
