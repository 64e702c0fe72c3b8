package io.usher.node.cli.site;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.Confirmation;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.RepeatableCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.BrokerTable;
import io.usher.node.cli.verb.GetCommand;
import io.usher.node.cli.verb.ListCommand;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.GetBrokerResponse;
import io.usher.proto.v1.ListBrokersResponse;
import io.usher.proto.v1.ListWaitingBrokersRequest;
import io.usher.proto.v1.ListWaitingBrokersResponse;
import io.usher.proto.v1.PromoteBrokerRequest;
import io.usher.proto.v1.PromoteBrokerResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The verbs for brokers as the site knows them; {@code usher cluster status} shows their health. */
@Command(
        name = "broker",
        mixinStandardHelpOptions = true,
        description = "Manage the brokers of the site. 'usher cluster status' shows their health.")
@Subcommands({
    BrokerCommand.ListAll.class,
    BrokerCommand.Get.class,
    BrokerCommand.Promote.class,
    BrokerCommand.Add.class,
    BrokerCommand.Remove.class,
    BrokerCommand.Replace.class,
    BrokerCommand.Waiting.class,
    BrokerEndpoints.class,
    BrokerUpdate.Change.class,
    BrokerUpdate.Enable.class,
    BrokerUpdate.Disable.class,
    BrokerUpdate.Level.class
})
public final class BrokerCommand extends CommandGroup {

    /** Shows all brokers. */
    @Command(name = "list", description = "Show all brokers of the site.", footer = "  usher broker list -o wide")
    static final class ListAll extends ListCommand {
        @Override
        protected Listing<?, ?, ?> listing() {
            return new Listing<>(
                    BrokerServiceGrpc.getListBrokersMethod(),
                    ListBrokersResponse::getBrokersList,
                    BrokerTable.at(now()));
        }
    }

    /** Shows one broker. */
    @Command(name = "get", description = "Show one broker.", footer = "  usher broker get b1")
    static final class Get extends GetCommand {
        @Parameters(paramLabel = "BROKER", converter = NameConverter.Broker.class, description = "The broker.")
        private String name;

        @Override
        protected Lookup<?, ?, ?> lookup() {
            return new Lookup<>(
                    BrokerServiceGrpc.getGetBrokerMethod(), name, GetBrokerResponse::getBroker, BrokerTable.at(now()));
        }
    }

    /** Changes the primary. */
    @Command(
            name = "promote",
            description = {
                "Make a secondary the primary. No call fails: calls wait during the change.",
                "Any broker accepts this command. It returns when the new primary has taken over; 'usher watch"
                        + " brokers' shows the change."
            },
            footer = "  usher broker promote b2")
    static final class Promote extends RepeatableCommand {
        @Parameters(paramLabel = "BROKER", converter = NameConverter.Broker.class, description = "The broker.")
        private String name;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            PromoteBrokerResponse response = broker.call(
                    BrokerServiceGrpc.getPromoteBrokerMethod(),
                    PromoteBrokerRequest.newBuilder().setName(name).build());
            printer.one(response, response.getBroker(), BrokerTable.at(now()));
            printer.summary(ChangeVerb.PROMOTE, "broker " + Wording.id(name) + " to primary");
            return ExitCode.DONE;
        }
    }

    /** Adds a broker that waits. */
    @Command(
            name = "add",
            description = {
                "Add a broker that was started with 'usher server --join' and is listed by 'usher broker waiting'.",
                "The new broker copies the state of the site, then becomes a voting member. The site keeps working"
                        + " meanwhile. The command returns when that is done.",
                "A standby is a full copy that has no vote, serves no agents and is never the primary. It gets the",
                "vote of a broker that is missing: see 'usher broker update --stand-in-after'."
            },
            footer = {"  usher broker add b4", "  usher broker add b5 --standby"})
    static final class Add extends RepeatableCommand {
        @Parameters(
                paramLabel = "ID",
                converter = NameConverter.BrokerId.class,
                description = "The broker.id of the waiting broker.")
        private String id;

        @Option(names = "--standby", description = "Add it as a copy without a vote.")
        private boolean standby;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            BrokerChanges.add(broker, spec(), id, standby);
            printer.name("brokers/" + id);
            printer.summary(ChangeVerb.ADD, "broker " + id + (standby ? " as a standby" : ""));
            return ExitCode.DONE;
        }
    }

    /** Removes a broker. */
    @Command(
            name = "remove",
            description = {
                "Remove a broker from the site, running or not. Its id cannot be reused, and its process exits"
                        + " unless it also serves other sites.",
                "The certificate of the gateway on its machine is revoked.",
                "Refused if the remaining brokers would have no running majority. A primary transfers leadership first."
            },
            footer = "  usher broker remove b3")
    static final class Remove extends DestructiveCommand {
        @Parameters(paramLabel = "BROKER", converter = NameConverter.Broker.class, description = "The broker.")
        private String name;

        @Override
        public String question() {
            return "Remove " + name + " permanently?";
        }

        @Override
        public ExitCode change(BrokerClient broker, Printer printer) {
            BrokerChanges.remove(broker, spec(), name);
            printer.name(isDryRun() ? name + " could be removed" : name);
            printer.summary(ChangeVerb.REMOVE, "broker " + Wording.id(name));
            if (!isDryRun()) {
                BrokerChanges.tellWhatIsLeft(spec(), name);
            }
            return ExitCode.DONE;
        }
    }

    /** Replaces a broker. */
    @Command(
            name = "replace",
            description = {
                "Replace a broker, running or not, with a new one. Adds the new broker, then removes the old one.",
                "Use it for a machine that lost its disk: its broker rejoins with a new id."
            },
            footer = "  usher broker replace b2 --with b4 --yes")
    static final class Replace extends RepeatableCommand {
        @Parameters(
                paramLabel = "BROKER",
                converter = NameConverter.Broker.class,
                description = "The broker to remove.")
        private String name;

        @Option(
                names = "--with",
                paramLabel = "ID",
                converter = NameConverter.BrokerId.class,
                required = true,
                description = "The broker.id of the new broker, which is waiting or has already joined.")
        private String id = "";

        @Mixin
        private Confirmation confirmation;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            if (name.equals("brokers/" + id)) {
                throw new ParameterException(
                        spec().commandLine(), name + " cannot replace itself; specify another broker with --with");
            }
            confirmation.require(
                    spec(),
                    surroundings().terminal(),
                    "cannot be undone",
                    "Replace " + name + " with brokers/" + id + " and remove it permanently?");
            BrokerChanges.replace(broker, spec(), name, id);
            printer.name("brokers/" + id);
            printer.summary(ChangeVerb.REPLACE, "broker " + Wording.id(name) + " with " + id);
            return ExitCode.DONE;
        }
    }

    /** Shows waiting brokers. */
    @Command(
            name = "waiting",
            description = "Show brokers that were started with 'usher server --join' and are waiting to be added.",
            footer = "  usher broker waiting")
    static final class Waiting extends ClientCommand {
        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListWaitingBrokersResponse response = broker.call(
                    BrokerServiceGrpc.getListWaitingBrokersMethod(), ListWaitingBrokersRequest.getDefaultInstance());
            printer.list(response, response.getBrokersList(), BrokerTable.at(now()));
            return ExitCode.DONE;
        }
    }
}
