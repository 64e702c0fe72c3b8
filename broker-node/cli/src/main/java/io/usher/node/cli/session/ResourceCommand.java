package io.usher.node.cli.session;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ClientOptions;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.ResourceTable;
import io.usher.node.cli.output.table.UserResourceTable;
import io.usher.node.cli.schema.SettingOptions;
import io.usher.node.cli.verb.DeleteCommand;
import io.usher.node.cli.verb.GetCommand;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.CreateResourceResponse;
import io.usher.proto.v1.GetResourceResponse;
import io.usher.proto.v1.InstalledApplication;
import io.usher.proto.v1.ListResourcesRequest;
import io.usher.proto.v1.ListResourcesResponse;
import io.usher.proto.v1.ListUserResourcesRequest;
import io.usher.proto.v1.ListUserResourcesResponse;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.UpdateResourceResponse;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The verbs for resources. To publish one is to create it. */
@Command(
        name = "resource",
        mixinStandardHelpOptions = true,
        description = "Manage resources: published desktops and applications.")
@Subcommands({
    ResourceCommand.Create.class,
    ResourceCommand.Get.class,
    ResourceCommand.ListAll.class,
    ResourceCommand.Update.class,
    ResourceCommand.Delete.class
})
public final class ResourceCommand extends CommandGroup {
    /** As in {@code desktop "desktop" from pool office}. */
    private static String describe(Resource resource) {
        List<String> pools = resource.getPoolsList().stream().map(Wording::id).toList();
        return Wording.word(resource.getKind()) + " \"" + Wording.id(resource.getName()) + "\" from "
                + (pools.size() == 1 ? "pool " : "pools ") + String.join(", ", pools);
    }

    /** Removes two settings at once. */
    static final class NoLabels {
        @Option(names = "--no-labels", description = "Neither require nor prefer any labels.")
        private boolean isGiven;

        Fields addTo(Fields fields, Resource.Builder resource) {
            if (isGiven) {
                resource.clearRequiredLabels().clearPreferredLabels();
                fields.add("required_labels");
                fields.add("preferred_labels");
            }
            return fields;
        }
    }

    /** Publishes a resource. */
    @Command(
            name = "create",
            description = "Publish a desktop or an application.",
            footer = {
                "  usher resource create desktop --pool office",
                "  usher resource create writer --pool office --application libreoffice-writer",
                "  usher resource create ledger --pool office --command-line '/opt/ledger/start'",
                "  usher resource create cad --kind desktop --pool office --require-label gpu=yes"
            })
    static final class Create extends ChangeCommand {
        @Parameters(
                paramLabel = "ID",
                converter = NameConverter.ResourceId.class,
                description = "Id of the new resource.")
        private String id;

        @Option(
                names = "--kind",
                paramLabel = "KIND",
                converter = WordConverter.Kind.class,
                completionCandidates = WordConverter.Kind.class,
                description = "Kind of the resource: ${COMPLETION-CANDIDATES}. It cannot be changed later. Default:"
                        + " application with --application or --command-line, otherwise desktop.")
        private Optional<Resource.Kind> given = Optional.empty();

        @Option(
                names = "--application",
                paramLabel = "ID|NAME",
                description = "An installed application, as 'usher pool applications' lists it. Provides the defaults"
                        + " for --command-line, --display-name and --icon.")
        private Optional<String> application = Optional.empty();

        @Mixin
        private final SettingOptions settings = new SettingOptions(Resource.getDescriptor());

        @Mixin
        private NoLabels noLabels;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Resource.Builder typed = Resource.newBuilder();
            boolean hasIcon = settings.fill(typed).contains("icon");
            Resource.Builder resource = Resource.newBuilder().setKind(kind(typed));
            InstalledApplications installed = new InstalledApplications(broker, this::printNote);
            Optional<InstalledApplication> chosen =
                    application.map(wanted -> installed.find(wanted, typed.getPoolsList()));
            chosen.ifPresent(found -> resource.setCommandLine(found.getCommandLine())
                    .setDisplayName(found.getDisplayName())
                    .setIcon(hasIcon ? "" : installed.icon(found)));
            noLabels.addTo(settings.fill(resource), resource);
            CreateResourceResponse response = broker.call(
                    ResourceServiceGrpc.getCreateResourceMethod(),
                    CreateResourceRequest.newBuilder()
                            .setResourceId(id)
                            .setResource(resource)
                            .build());
            printer.one(response, response.getResource(), ResourceTable.view());
            printer.summary(ChangeVerb.PUBLISH, describe(response.getResource()));
            installed.check(
                    response.getResource(),
                    chosen.filter(found -> typed.getCommandLine().isEmpty())
                            .map(InstalledApplication::getId)
                            .orElse(""));
            return ExitCode.DONE;
        }

        private Resource.Kind kind(Resource.Builder typed) {
            boolean hasCommand =
                    application.isPresent() || !typed.getCommandLine().isEmpty();
            Resource.Kind kind = given.orElse(hasCommand ? Resource.Kind.KIND_APPLICATION : Resource.Kind.KIND_DESKTOP);
            if (kind == Resource.Kind.KIND_APPLICATION && !hasCommand) {
                throw new ParameterException(
                        spec().commandLine(), "an application needs --application or --command-line");
            }
            if (application.isPresent() && (kind != Resource.Kind.KIND_APPLICATION || typed.getPoolsCount() == 0)) {
                throw new ParameterException(
                        spec().commandLine(), "--application needs --pool, and cannot be used with --kind desktop");
            }
            return kind;
        }
    }

    /** Shows one resource. */
    @Command(
            name = "get",
            description = "Show one resource with all its settings.",
            footer = "  usher resource get desktop")
    static final class Get extends GetCommand {
        @Parameters(paramLabel = "RESOURCE", converter = NameConverter.Resource.class, description = "The resource.")
        private String name;

        @Override
        protected Lookup<?, ?, ?> lookup() {
            return new Lookup<>(
                    ResourceServiceGrpc.getGetResourceMethod(),
                    name,
                    GetResourceResponse::getResource,
                    ResourceTable.view());
        }
    }

    /** Shows all resources. */
    @Command(
            name = "list",
            description = "Show all resources, or those that a user can see now.",
            footer = {
                "  usher resource list",
                "  usher resource list -o wide",
                "  usher resource list --for-user alice --group staff --client-address 10.1.2.3 --why"
            })
    static final class ListAll extends ReadCommand {
        @Mixin
        private PageReader pages;

        @Option(
                names = "--for-user",
                paramLabel = "USER",
                description = "Only resources that this user can see now, with their states; the options below"
                        + " describe the client.")
        private Optional<String> user = Optional.empty();

        @Mixin
        private ClientOptions client;

        @Option(names = "--why", description = "With --for-user: also show hidden resources, with the reasons.")
        private boolean why;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            if (why && user.isEmpty()) {
                throw new ParameterException(spec().commandLine(), "--why needs --for-user");
            }
            if (client.areGiven() && user.isEmpty()) {
                throw new ParameterException(spec().commandLine(), "options for groups and clients need --for-user");
            }
            return user.isPresent() ? listFor(user.get(), broker, printer) : listAll(broker, printer);
        }

        private ExitCode listFor(String name, BrokerClient broker, Printer printer) {
            ListUserResourcesResponse response = pages.read(
                    broker,
                    ResourceServiceGrpc.getListUserResourcesMethod(),
                    ListUserResourcesRequest.newBuilder()
                            .setUser(name)
                            .addAllGroups(client.groups())
                            .setClientName(client.name())
                            .setClientAddress(client.address())
                            .setClientOs(client.operatingSystem())
                            .setGateway(client.gateway())
                            .setShowHidden(why)
                            .setConsistency(consistency())
                            .build());
            printer.list(response, response.getResourcesList(), UserResourceTable.view(why));
            if (response.getResourcesCount() == 0 && !why && !printer.isForPrograms()) {
                printNote(name + " can see no resources at present; --why shows the reasons");
            }
            return ExitCode.DONE;
        }

        private ExitCode listAll(BrokerClient broker, Printer printer) {
            ListResourcesResponse response = pages.read(
                    broker,
                    ResourceServiceGrpc.getListResourcesMethod(),
                    ListResourcesRequest.newBuilder()
                            .setConsistency(consistency())
                            .build());
            printer.list(response, response.getResourcesList(), ResourceTable.view());
            return ExitCode.DONE;
        }
    }

    /** Changes a resource. */
    @Command(
            name = "update",
            description = "Change settings of a resource. Only the given options change.",
            footer = {
                "  usher resource update writer --pool office,reserve",
                "  usher resource update desktop --state maintenance --maintenance-message 'Back at noon'",
                "  usher resource update writer --rule 'staff: allow; group=staff' --default-rule deny"
            })
    static final class Update extends ChangeCommand {
        @Parameters(paramLabel = "RESOURCE", converter = NameConverter.Resource.class, description = "The resource.")
        private String name;

        @Mixin
        private final SettingOptions settings = new SettingOptions(Resource.getDescriptor());

        @Mixin
        private NoLabels noLabels;

        @Mixin
        private PartialUpdate update;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Resource.Builder resource = Resource.newBuilder().setName(name);
            UpdateResourceResponse response = update.send(
                    broker,
                    ResourceServiceGrpc.getUpdateResourceMethod(),
                    resource,
                    noLabels.addTo(settings.fill(resource), resource));
            printer.one(response, response.getResource(), ResourceTable.view());
            printer.summary(ChangeVerb.UPDATE, describe(response.getResource()));
            new InstalledApplications(broker, this::printNote).check(response.getResource(), "");
            return ExitCode.DONE;
        }
    }

    /** Withdraws a resource. */
    @Command(
            name = "delete",
            description = "Unpublish a resource. Its sessions keep running.",
            footer = "  usher resource delete writer --yes")
    static final class Delete extends DeleteCommand {
        @Parameters(paramLabel = "RESOURCE", converter = NameConverter.Resource.class, description = "The resource.")
        private String name;

        @Override
        protected Deletion deletion() {
            return new Deletion(
                    ResourceServiceGrpc.getDeleteResourceMethod(),
                    name,
                    "Unpublish " + name + "?",
                    ChangeVerb.UNPUBLISH,
                    "resource");
        }
    }
}
