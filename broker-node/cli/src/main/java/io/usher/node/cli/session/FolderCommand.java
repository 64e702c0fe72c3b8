package io.usher.node.cli.session;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.FolderTable;
import io.usher.node.cli.schema.SettingOptions;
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
import io.usher.proto.v1.UpdateFolderResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
        private final SettingOptions settings = new SettingOptions(Folder.getDescriptor());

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
        private final SettingOptions settings = new SettingOptions(Folder.getDescriptor());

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
