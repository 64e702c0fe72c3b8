package io.usher.node.command.setup;

import io.usher.node.broker.config.ServerConfig;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.config.option.Sources;
import io.usher.node.files.ServiceDirectory;
import io.usher.node.offline.FirstStart;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;

/**
 * Initializes the storage directory, so that its service needs no flag for the first start.
 *
 * @param site id of the site
 * @param broker id of the broker
 */
record PreparedStorage(MachineFolders folders, String site, String broker) implements SetupStep {

    @Override
    public String what() {
        return "prepare " + folders.storage() + " for the state of the site";
    }

    /** Otherwise the configuration of a broker that serves would be replaced. */
    @Override
    public void check() {
        Optional<ServerConfig> other = PresentConfiguration.ofBroker(folders)
                .filter(config -> isDone())
                .filter(config ->
                        !config.siteId().equals(site) || !config.brokerId().equals(broker));
        if (other.isPresent()) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "this machine already has a broker",
                    "it is " + other.get().brokerId() + " of site "
                            + other.get().siteId() + ", with its data in " + folders.storage(),
                    "choose another machine, or the same ids to repeat the command");
        }
    }

    @Override
    public boolean isDone() {
        return Files.exists(folders.storage().resolve("identity"));
    }

    @Override
    public void run() {
        Sources file = new Sources(Optional.of(folders.configuration(Service.BROKER)), Map.of(), Map.of());
        ServerConfig config = new ServerConfiguration().load(file).config();
        try {
            new ServiceDirectory(folders.storage()).requireNoLinks();
            FirstStart.prepare(config);
            folders.give(folders.storage(), Service.BROKER);
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "cannot prepare " + folders.storage(),
                    FileFailureText.of(e),
                    "correct this and run the command again; it resumes where it stopped");
        }
    }
}
