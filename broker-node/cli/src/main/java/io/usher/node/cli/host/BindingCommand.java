package io.usher.node.cli.host;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.UserConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.BindingTable;
import io.usher.node.cli.verb.GetCommand;
import io.usher.proto.v1.Binding;
import io.usher.proto.v1.BindingServiceGrpc;
import io.usher.proto.v1.CreateBindingRequest;
import io.usher.proto.v1.CreateBindingResponse;
import io.usher.proto.v1.DeleteBindingRequest;
import io.usher.proto.v1.GetBindingResponse;
import io.usher.proto.v1.ListBindingsRequest;
import io.usher.proto.v1.ListBindingsResponse;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The verbs for bindings. */
@Command(
        name = "binding",
        mixinStandardHelpOptions = true,
        description = "Manage bindings, which dedicate a host to a user or device. Pools with dedicated hosts"
                + " create them on first use; see 'usher pool update --dedicated'.")
@Subcommands({
    BindingCommand.Create.class,
    BindingCommand.Get.class,
    BindingCommand.ListAll.class,
    BindingCommand.Delete.class
})
public final class BindingCommand extends CommandGroup {

    /** Whom a host belongs to. */
    static final class Owner {
        @Option(
                names = "--user",
                paramLabel = "USER",
                converter = UserConverter.class,
                description = "The user who owns the host.")
        private Optional<String> user = Optional.empty();

        @Option(names = "--device", paramLabel = "NAME", description = "The client machine that owns the host.")
        private Optional<String> device = Optional.empty();
    }

    /** Gives a host to an owner. */
    @Command(
            name = "create",
            description = "Dedicate a host to a user or a device. Refused if either already has a binding in the pool.",
            footer = {
                "  usher binding create h7 --pool desks --user alice",
                "  usher binding create h8 --pool ward --device pc-12"
            })
    static final class Create extends ChangeCommand {
        @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
        private String host;

        @Option(
                names = "--pool",
                paramLabel = "POOL",
                required = true,
                converter = NameConverter.Pool.class,
                description = "The pool of the host.")
        private String pool = "";

        @ArgGroup(multiplicity = "1")
        private Owner owner = new Owner();

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            if (owner.user.isEmpty() && owner.device.isEmpty()) {
                throw new ParameterException(
                        spec().commandLine(), "give the owner of the host with --user or --device");
            }
            Binding.Builder binding = Binding.newBuilder().setHost(host).setPool(pool);
            owner.user.ifPresent(binding::setUser);
            owner.device.ifPresent(binding::setDevice);
            CreateBindingResponse response = broker.call(
                    BindingServiceGrpc.getCreateBindingMethod(),
                    CreateBindingRequest.newBuilder().setBinding(binding).build());
            printer.one(response, response.getBinding(), BindingTable.at(now()));
            String ownerName = owner.user.map(user -> "user " + user).orElseGet(() -> "device " + binding.getDevice());
            printer.summary(ChangeVerb.CREATE, "a binding of host " + Wording.id(host) + " to " + ownerName);
            return ExitCode.DONE;
        }
    }

    /** Shows one binding. */
    @Command(name = "get", description = "Show the owner of a host.", footer = "  usher binding get h7")
    static final class Get extends GetCommand {
        @Parameters(paramLabel = "HOST", converter = NameConverter.Binding.class, description = "The host.")
        private String name;

        @Override
        protected Lookup<?, ?, ?> lookup() {
            return new Lookup<>(
                    BindingServiceGrpc.getGetBindingMethod(),
                    name,
                    GetBindingResponse::getBinding,
                    BindingTable.at(now()));
        }
    }

    /** Shows bindings. */
    @Command(
            name = "list",
            description = "Show hosts with their owners.",
            footer = {"  usher binding list", "  usher binding list --user alice", "  usher binding list --pool desks"})
    static final class ListAll extends ReadCommand {
        @Option(
                names = "--pool",
                paramLabel = "POOL",
                converter = NameConverter.Pool.class,
                description = "Only hosts of this pool.")
        private Optional<String> pool = Optional.empty();

        @Option(
                names = "--user",
                paramLabel = "USER",
                converter = UserConverter.class,
                description = "Only hosts of this user.")
        private Optional<String> user = Optional.empty();

        @Option(names = "--device", paramLabel = "NAME", description = "Only hosts of this client machine.")
        private Optional<String> device = Optional.empty();

        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListBindingsResponse response = pages.read(
                    broker,
                    BindingServiceGrpc.getListBindingsMethod(),
                    ListBindingsRequest.newBuilder()
                            .setConsistency(consistency())
                            .setPool(pool.orElse(""))
                            .setUser(user.orElse(""))
                            .setDevice(device.orElse(""))
                            .build());
            printer.list(response, response.getBindingsList(), BindingTable.at(now()));
            return ExitCode.DONE;
        }
    }

    /** Deletes a binding. */
    @Command(
            name = "delete",
            description = "Release a host from its owner. Running sessions continue. A host that its owner has used"
                    + " goes to no other user until you bind it, reset it, or use --cleaned.",
            footer = {"  usher binding delete h7 --yes", "  usher binding delete h7 --cleaned --yes"})
    static final class Delete extends DestructiveCommand {

        @Option(
                names = "--cleaned",
                description = "You have removed the owner's files, so any user may get the host."
                        + " Also works after the binding was deleted.")
        private boolean cleaned;

        @Parameters(paramLabel = "HOST", converter = NameConverter.Binding.class, description = "The host.")
        private String name;

        @Override
        protected String question() {
            return cleaned
                    ? "Let any user get host " + Wording.id(name) + ", with the files that are still on it?"
                    : "Delete " + name + " and release the host from its owner?";
        }

        @Override
        protected ExitCode change(BrokerClient broker, Printer printer) {
            DeleteBindingRequest request = DeleteBindingRequest.newBuilder()
                    .setName(name)
                    .setCleaned(cleaned)
                    .build();
            printer.removed(broker.call(BindingServiceGrpc.getDeleteBindingMethod(), request), name);
            printer.summary(ChangeVerb.DELETE, "the binding of host " + Wording.id(name));
            return ExitCode.DONE;
        }
    }
}
