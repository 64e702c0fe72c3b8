package io.usher.node.command.backup;

import com.google.protobuf.ByteString;
import io.usher.node.backup.SavedFile;
import io.usher.node.backup.SavedMachine;
import io.usher.node.backup.SiteFiles;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.setup.MachineFolders;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.SetupStep;
import io.usher.node.command.setup.WrittenConfiguration;
import io.usher.node.files.ServiceDirectory;
import io.usher.node.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes the keys and the configuration of a backup to a bare machine.
 *
 * @param host where others reach this machine
 * @param restore identifies the backup and the options, so that only the same restore is resumed
 */
record RestoredFiles(MachineFolders folders, SavedMachine saved, String host, String restore) implements SetupStep {

    private SiteFiles places() {
        return new SiteFiles(folders.root());
    }

    @Override
    public String what() {
        return "restore the site's CA, and the keys and configuration of broker " + saved.broker() + " at " + host;
    }

    @Override
    public List<String> details() {
        return files().stream()
                .filter(file -> file.content().isPresent())
                .map(file -> folders.root().resolve(file.name()).toString())
                .toList();
    }

    /** Whether the same restore has begun on this machine and has not finished. */
    boolean isResumed() throws IOException {
        Path mark = places().unfinishedRestore();
        return Files.exists(mark) && Files.readString(mark).strip().equals(restore);
    }

    /** Refuses a machine that has anything of a broker or a gateway. */
    void requireBare() throws IOException {
        List<Path> places = List.of(
                folders.configuration(Service.BROKER),
                folders.configuration(Service.GATEWAY),
                folders.storage(),
                folders.certificates(Service.BROKER),
                folders.certificates(Service.GATEWAY));
        List<String> used = new ArrayList<>();
        for (Path place : places) {
            if (isUsed(place)) {
                used.add(place.toString());
            }
        }
        if (!used.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "nothing was restored",
                    "this machine already has files of a broker or gateway: " + String.join(", ", used),
                    "use a machine with a new installation, or stop the services and move those files away");
        }
    }

    private static boolean isUsed(Path place) throws IOException {
        if (!Files.isDirectory(place)) {
            return Files.exists(place);
        }
        try (Stream<Path> files = Files.list(place)) {
            return files.anyMatch(file -> !file.endsWith("lost+found"));
        }
    }

    private List<SavedFile> files() {
        return places().directories().stream()
                .filter(directory -> !directory.equals(places().factorKeys()))
                .flatMap(directory -> saved.filesBelow(folders.root(), directory).stream())
                // A compromised broker must not configure the agent, which runs as root, through its backups.
                .filter(file ->
                        places().isNeeded(folders.root().resolve(file.name()).normalize()))
                .toList();
    }

    @Override
    public boolean isDone() {
        return files().stream().allMatch(file -> file.existsIn(folders.root()));
    }

    @Override
    public void run() {
        try {
            mark();
            new ServiceDirectory(folders.certificates(Service.BROKER)).requireNoLinks();
            new ServiceDirectory(folders.certificates(Service.GATEWAY)).requireNoLinks();
            for (SavedFile file : files()) {
                adapted(file).restoreIn(folders.root());
            }
        } catch (IOException e) {
            throw WrittenConfiguration.failed(folders.root(), e);
        }
    }

    private void mark() throws IOException {
        // The directory comes from the backup, so that it gets its permissions whatever root's umask is.
        saved.filesBelow(folders.root(), places().configuration()).get(0).restoreIn(folders.root());
        PemFiles.replace(places().unfinishedRestore(), restore + "\n");
    }

    private SavedFile adapted(SavedFile file) {
        Path path = folders.root().resolve(file.name());
        boolean isConfiguration = path.equals(folders.configuration(Service.BROKER))
                || path.equals(folders.configuration(Service.GATEWAY));
        Optional<String> text = file.content()
                .filter(bytes -> isConfiguration && bytes.isValidUtf8())
                .map(ByteString::toStringUtf8);
        return text.map(new MovedConfiguration(saved.host(), host)::apply)
                .map(file::withText)
                .orElse(file);
    }
}
