package io.usher.node.cli.session;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ClientOptions;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.FilterOptions;
import io.usher.node.cli.option.LabelOptions;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.RouteOptions;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.ResourceTable;
import io.usher.node.cli.output.table.UserResourceTable;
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
import io.usher.proto.v1.OverLimitPolicy;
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

    /** What can be set of a resource at any time. */
    static final class Settings {
        @Option(
                names = "--pool",
                paramLabel = "POOL,...",
                split = ",",
                hideParamSyntax = true,
                converter = NameConverter.Pool.class,
                description = "Pools that provide its hosts, in order of preference.")
        private List<String> pools = List.of();

        @Option(names = "--display-name", paramLabel = "TEXT", description = "Name that users see.")
        private Optional<String> displayName = Optional.empty();

        @Option(
                names = "--state",
                paramLabel = "STATE",
                converter = WordConverter.ResourceState.class,
                completionCandidates = WordConverter.ResourceState.class,
                description = "Whether it can be used: ${COMPLETION-CANDIDATES}. Default for a new resource: enabled.")
        private Optional<Resource.State> state = Optional.empty();

        @Option(
                names = "--maintenance-message",
                paramLabel = "TEXT",
                description = "Message for users during maintenance.")
        private Optional<String> maintenanceMessage = Optional.empty();

        @Option(names = "--command-line", paramLabel = "TEXT", description = "Command line that starts an application.")
        private Optional<String> commandLine = Optional.empty();

        @Option(
                names = "--icon",
                paramLabel = "NAME|FILE",
                converter = IconConverter.class,
                description = "Icon in the portal: desktop, application, terminal, document, spreadsheet,"
                        + " presentation, browser, mail, files, picture, code, database, a PNG or JPEG file, or a"
                        + " PNG of at most 16 KiB as a data URL. '' for the default icon.")
        private Optional<String> icon = Optional.empty();

        @Option(
                names = "--concurrent-user-limit",
                paramLabel = "N",
                description = "Maximum number of users with live sessions of it; 0 for no limit.")
        private Optional<Integer> concurrentUserLimit = Optional.empty();

        @Option(
                names = "--over-concurrent-user-limit",
                paramLabel = "POLICY",
                converter = WordConverter.OverLimit.class,
                completionCandidates = WordConverter.OverLimit.class,
                description = "What happens at that limit: ${COMPLETION-CANDIDATES}.")
        private Optional<OverLimitPolicy> overConcurrentUserLimit = Optional.empty();

        @Option(
                names = "--folder",
                paramLabel = "FOLDER",
                converter = NameConverter.Folder.class,
                description = "Folder of the resource, whose state and rules apply to it, too. To move the"
                        + " resource, give another one.")
        private Optional<String> folder = Optional.empty();

        @Option(names = "--no-folder", description = "Move it to the top level.")
        private boolean top;

        @Mixin
        private DeviceOptions devices;

        @Mixin
        private FilterOptions filter;

        @Mixin
        private RouteOptions routes;

        @Mixin
        private LabelOptions labels;

        boolean hasCommandLine() {
            return commandLine.filter(text -> !text.isEmpty()).isPresent();
        }

        Fields fill(Resource.Builder resource) {
            Fields fields = new Fields()
                    .set("pools", Optional.of(pools).filter(list -> !list.isEmpty()), resource::addAllPools)
                    .set("display_name", displayName, resource::setDisplayName)
                    .set("state", state, resource::setState)
                    .set("maintenance_message", maintenanceMessage, resource::setMaintenanceMessage)
                    .set("command_line", commandLine, resource::setCommandLine)
                    .set("icon", icon, resource::setIcon)
                    .set("concurrent_user_limit", concurrentUserLimit, resource::setConcurrentUserLimit)
                    .set("over_concurrent_user_limit", overConcurrentUserLimit, resource::setOverConcurrentUserLimit)
                    .set("folder", top ? Optional.of("") : folder, resource::setFolder);
            devices.fill(fields, resource);
            routes.fill(fields, resource::addAllRoutes);
            labels.fill(fields, resource);
            return filter.fill(fields, resource::addAllFilterRules, resource::setDefaultEffect);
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
        private Settings settings;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Resource.Builder resource = Resource.newBuilder().setKind(kind());
            InstalledApplications installed = new InstalledApplications(broker, this::printNote);
            Optional<InstalledApplication> chosen = application.map(wanted -> installed.find(wanted, settings.pools));
            chosen.ifPresent(found -> resource.setCommandLine(found.getCommandLine())
                    .setDisplayName(found.getDisplayName())
                    .setIcon(settings.icon.orElseGet(() -> installed.icon(found))));
            settings.fill(resource);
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
                    chosen.filter(found -> !settings.hasCommandLine())
                            .map(InstalledApplication::getId)
                            .orElse(""));
            return ExitCode.DONE;
        }

        private Resource.Kind kind() {
            boolean hasCommand = application.isPresent() || settings.hasCommandLine();
            Resource.Kind kind = given.orElse(hasCommand ? Resource.Kind.KIND_APPLICATION : Resource.Kind.KIND_DESKTOP);
            if (kind == Resource.Kind.KIND_APPLICATION && !hasCommand) {
                throw new ParameterException(
                        spec().commandLine(), "an application needs --application or --command-line");
            }
            if (application.isPresent() && (kind != Resource.Kind.KIND_APPLICATION || settings.pools.isEmpty())) {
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
        private Settings settings;

        @Mixin
        private PartialUpdate update;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Resource.Builder resource = Resource.newBuilder().setName(name);
            UpdateResourceResponse response = update.send(
                    broker, ResourceServiceGrpc.getUpdateResourceMethod(), resource, settings.fill(resource));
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
