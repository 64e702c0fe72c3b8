package io.usher.node.config.option;

import io.usher.node.config.Address;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Cross-option checks that all configurations share. */
public final class Checks {
    private final Settings settings;
    private final ConfigErrors complaints;

    public Checks(Settings settings, ConfigErrors complaints) {
        this.settings = settings;
        this.complaints = complaints;
    }

    /**
     * The brokers that a program calls: at least one, and TLS for those beyond loopback.
     *
     * @param tls its own certificate first, then key and CAs
     */
    public void brokers(Option<List<Address>> option, List<Option<Path>> tls) {
        allOrNone(tls);
        tls.forEach(this::readable);
        List<Address> brokers = settings.find(option).orElse(List.of());
        if (settings.find(option).isPresent() && brokers.isEmpty()) {
            complaints.add(settings.place(option), option.key(), "at least one broker", "none");
        }
        if (!settings.isGiven(tls.get(0))) {
            brokers.stream()
                    .filter(broker -> !broker.isLoopback())
                    .findFirst()
                    .ifPresent(broker -> complaints.add(
                            settings.place(option),
                            option.key() + ": " + broker + " is not a loopback address, so TLS is required; set"
                                    + " tls.certificate, tls.key and tls.ca"));
        }
    }

    /** Options that belong together. */
    public void allOrNone(List<Option<Path>> options) {
        List<Option<Path>> missing =
                options.stream().filter(option -> !settings.isGiven(option)).toList();
        if (missing.isEmpty() || missing.size() == options.size()) {
            return;
        }
        Option<?> given = options.stream().filter(settings::isGiven).findFirst().orElseThrow();
        complaints.add(
                settings.place(given),
                given.key() + ": needs "
                        + missing.stream().map(Option::key).collect(Collectors.joining(" and "))
                        + ", too; set them, or remove it");
    }

    /** An option that has no effect without another one. */
    public void needs(Option<?> option, Option<?> other) {
        if (settings.isGiven(option) && !settings.isGiven(other)) {
            complaints.add(
                    settings.place(option),
                    option.key() + ": needs " + other.key() + ", too; set that, or remove this");
        }
    }

    /** A file that has to be there. Its content is not looked at here. */
    public void readable(Option<Path> option) {
        settings.find(option)
                .filter(path -> !Files.isRegularFile(path) || !Files.isReadable(path))
                .ifPresent(path ->
                        complaints.add(settings.place(option), option.key(), "a file that can be read", found(path)));
    }

    /** An unreadable file, or one below a directory without access, looks much like a missing one. */
    private static String found(Path path) {
        String user = "user " + System.getProperty("user.name");
        if (Files.isRegularFile(path)) {
            return path + ", which " + user + " may not read";
        }
        Optional<Path> nearest = Stream.iterate(
                        Optional.ofNullable(path.toAbsolutePath().getParent()),
                        Optional::isPresent,
                        above -> above.map(Path::getParent))
                .flatMap(Optional::stream)
                .filter(Files::isDirectory)
                .findFirst();
        return "none at " + path
                + nearest.filter(above -> !Files.isExecutable(above))
                        .map(above -> ", as " + user + " may not enter " + above)
                        .orElse("");
    }

    /** Checks that the second value is not less than the first. */
    public <T extends Comparable<T>> void inOrder(Option<T> min, Option<T> max) {
        settings.find(min)
                .ifPresent(low -> settings.find(max)
                        .filter(high -> high.compareTo(low) < 0)
                        .ifPresent(high -> {
                            Option<?> place = settings.isGiven(max) ? max : min;
                            complaints.add(
                                    settings.place(place),
                                    max.key(),
                                    "at least " + min.type().write(low) + ", the value of " + min.key(),
                                    "'" + max.type().write(high) + "'");
                        }));
    }
}
