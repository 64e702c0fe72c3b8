package io.usher.node.config.option;

import io.usher.node.pki.TlsDirectory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Expands {@code tls.directory} into the individual file options that it replaces. */
public final class OwnCertificates {

    private OwnCertificates() {}

    /** The settings of an agent or a gateway with the files of its directory. */
    public static Settings of(ClientTlsOptions options, Settings settings) {
        return settings.find(options.directory())
                .map(TlsDirectory::new)
                .map(directory -> {
                    Map<Option<Path>, Path> files = new LinkedHashMap<>();
                    files.put(options.certificate(), directory.clientCertificate());
                    files.put(options.key(), directory.clientKey());
                    files.put(options.authorities(), directory.authority());
                    return with(settings, options.directory(), files);
                })
                .orElse(settings);
    }

    /** Adds the files of a directory. A file that is also set explicitly stays, for {@link #requireAlone}. */
    public static Settings with(Settings settings, Option<Path> directory, Map<Option<Path>, Path> files) {
        Settings all = settings;
        for (Map.Entry<Option<Path>, Path> file : files.entrySet()) {
            if (!settings.isGiven(file.getKey())) {
                all = all.with(file.getKey(), file.getValue(), settings.place(directory));
            }
        }
        return all;
    }

    /** Refuses single files beside the directory. */
    public static void requireAlone(
            Settings settings, ConfigErrors complaints, Option<Path> directory, List<Option<Path>> files) {
        if (settings.isGiven(directory)) {
            files.stream()
                    .filter(file -> !settings.place(file).equals(settings.place(directory)))
                    .forEach(file -> complaints.add(
                            settings.place(file),
                            file.key() + ": cannot be combined with " + directory.key() + "; remove one of the two"));
        }
    }
}
