package io.usher.node.wire;

import io.usher.client.BrokerList;
import io.usher.node.config.Address;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the announced brokers in a file, so that a restarted agent or gateway finds its site even if the brokers in its
 * configuration have since been replaced.
 *
 * @param file one address a line; empty for a program that has no place of its own
 */
public record KnownBrokersFile(Optional<Path> file) {
    public static final KnownBrokersFile NONE = new KnownBrokersFile(Optional.empty());

    private static final Logger LOG = LoggerFactory.getLogger(KnownBrokersFile.class);

    /** The file of a program with certificates from the site's CA. */
    public static KnownBrokersFile in(TlsDirectory directory) {
        return new KnownBrokersFile(Optional.of(directory.path().resolve("brokers")));
    }

    /** Returns the addresses that were kept last. */
    public List<String> recall() {
        try {
            return file.isPresent() && Files.exists(file.get())
                    ? Files.readAllLines(file.get()).stream()
                            .filter(line -> !line.isBlank())
                            .limit(BrokerList.MAX_DISCOVERED)
                            .toList()
                    : List.of();
        } catch (IOException e) {
            LOG.warn("cannot read the broker list in {}: {}", file.get(), e.toString());
            return List.of();
        }
    }

    /** The same as addresses, without lines that are none. */
    public List<Address> addresses() {
        List<Address> addresses = new ArrayList<>();
        for (String line : recall()) {
            try {
                addresses.add(Address.parse(line));
            } catch (IllegalArgumentException e) {
                LOG.warn("ignoring a line of {}: {}", file.orElseThrow(), e.getMessage());
            }
        }
        return addresses;
    }

    /** Keeps these instead. */
    public void keep(List<String> addresses) {
        if (file.isEmpty()) {
            return;
        }
        try {
            PemFiles.replace(
                    file.get(), addresses.stream().map(line -> line + "\n").collect(Collectors.joining()));
        } catch (IOException e) {
            LOG.warn("cannot save the broker list in {}: {}", file.get(), e.toString());
        }
    }
}
