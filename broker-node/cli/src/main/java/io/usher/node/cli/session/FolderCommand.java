package io.usher.node.cli.session;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.FilterOptions;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.FolderTable;
import io.usher.node.cli.verb.DeleteCommand;
import io.usher.node.cli.verb.GetCommand;
import io.usher.node.cli.verb.ListCommand;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.CreateFolderRequest;
import io.usher.proto.v1.CreateFolderResponse;
import io.usher.proto.v1.Folder;
import io.usher.proto.v1.FolderServiceGrpc;
import io.usher.proto.v1.GetFolderResponse;
import io.usher.proto.v1.ListFoldersResponse;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.UpdateFolderResponse;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs for folders. */
@Command(
        name = "folder",
        mixinStandardHelpOptions = true,
        description = "Manage folders, which hold resources and other folders.")
@Subcommands({
    FolderCommand.Create.class,
    FolderCommand.Get.class,
    FolderCommand.ListAll.class,
    FolderCommand.Update.class,
    FolderCommand.Delete.class
})
public final class FolderCommand extends CommandGroup {

    /** What can be set of a folder at any time. */
    static final class Settings {
        @Option(names = "--display-name", paramLabel = "TEXT", description = "Name that users see.")
        private Optional<String> displayName = Optional.empty();

        @Option(
                names = "--parent",
                paramLabel = "FOLDER",
                converter = NameConverter.Folder.class,
                description = "Parent folder. To move the folder, give another one.")
        private Optional<String> parent = Optional.empty();

        @Option(names = "--no-parent", description = "Move it to the top level.")
        private boolean top;

        @Option(
                names = "--state",
                paramLabel = "STATE",
                converter = WordConverter.ResourceState.class,
                completionCandidates = WordConverter.ResourceState.class,
                description = "State of everything in it: ${COMPLETION-CANDIDATES}. Default for a new folder: enabled.")
        private Optional<Resource.State> state = Optional.empty();

        @Option(
                names = "--maintenance-message",
                paramLabel = "TEXT",
                description = "Message for users during maintenance.")
        private Optional<String> maintenanceMessage = Optional.empty();

        @Mixin
        private FilterOptions filter;

        Fields fill(Folder.Builder folder) {
            Fields fields = new Fields()
                    .set("display_name", displayName, folder::setDisplayName)
                    .set("parent", top ? Optional.of("") : parent, folder::setParent)
                    .set("state", state, folder::setState)
                    .set("maintenance_message", maintenanceMessage, folder::setMaintenanceMessage);
            return filter.fill(fields, folder::addAllFilterRules, folder::setDefaultEffect);
        }
    }

    /** Adds a folder. */
    @Command(
            name = "create",
            description = "Create a folder.",
            footer = {
                "  usher folder create office --display-name Office",
                "  usher folder create accounts --parent office --default-rule deny --rule 'staff: allow; group=staff'"
            })
    static final class Create extends ChangeCommand {
        @Parameters(paramLabel = "ID", converter = NameConverter.FolderId.class, description = "Id of the new folder.")
        private String id;

        @Mixin
        private Settings settings;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Folder.Builder folder = Folder.newBuilder();
            settings.fill(folder);
            CreateFolderResponse response = broker.call(
                    FolderServiceGrpc.getCreateFolderMethod(),
                    CreateFolderRequest.newBuilder()
                            .setFolderId(id)
                            .setFolder(folder)
                            .build());
            printer.one(response, response.getFolder(), FolderTable.view());
            printer.summary(ChangeVerb.CREATE, "folder " + id);
            return ExitCode.DONE;
        }
    }

    /** Shows one folder. */
    @Command(name = "get", description = "Show one folder with all its settings.", footer = "  usher folder get office")
    static final class Get extends GetCommand {
        @Parameters(paramLabel = "FOLDER", converter = NameConverter.Folder.class, description = "The folder.")
        private String name;

        @Override
        protected Lookup<?, ?, ?> lookup() {
            return new Lookup<>(
                    FolderServiceGrpc.getGetFolderMethod(), name, GetFolderResponse::getFolder, FolderTable.view());
        }
    }

    /** Shows all folders. */
    @Command(
            name = "list",
            description = "Show all folders.",
            footer = {"  usher folder list", "  usher folder list -o wide"})
    static final class ListAll extends ListCommand {
        @Override
        protected Listing<?, ?, ?> listing() {
            return new Listing<>(
                    FolderServiceGrpc.getListFoldersMethod(), ListFoldersResponse::getFoldersList, FolderTable.view());
        }
    }

    /** Changes a folder. */
    @Command(
            name = "update",
            description = "Change settings of a folder or move it. Only the given options change.",
            footer = {
                "  usher folder update accounts --parent office",
                "  usher folder update office --state maintenance --maintenance-message 'Back at noon'"
            })
    static final class Update extends ChangeCommand {
        @Parameters(paramLabel = "FOLDER", converter = NameConverter.Folder.class, description = "The folder.")
        private String name;

        @Mixin
        private Settings settings;

        @Mixin
        private PartialUpdate update;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Folder.Builder folder = Folder.newBuilder().setName(name);
            UpdateFolderResponse response =
                    update.send(broker, FolderServiceGrpc.getUpdateFolderMethod(), folder, settings.fill(folder));
            printer.one(response, response.getFolder(), FolderTable.view());
            printer.summary(ChangeVerb.UPDATE, "folder " + Wording.id(name));
            return ExitCode.DONE;
        }
    }

    /** Removes a folder. */
    @Command(
            name = "delete",
            description = "Delete a folder. Refused unless it is empty.",
            footer = "  usher folder delete accounts --yes")
    static final class Delete extends DeleteCommand {
        @Parameters(paramLabel = "FOLDER", converter = NameConverter.Folder.class, description = "The folder.")
        private String name;

        @Override
        protected Deletion deletion() {
            return new Deletion(
                    FolderServiceGrpc.getDeleteFolderMethod(),
                    name,
                    "Delete " + name + "?",
                    ChangeVerb.DELETE,
                    "folder");
        }
    }
}
