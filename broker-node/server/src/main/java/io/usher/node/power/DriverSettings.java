package io.usher.node.power;

import io.usher.node.config.Address;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A driver as the broker's configuration defines it.
 *
 * @param name what hosts call it
 * @param timeout of each call
 * @param concurrency maximum number of calls at a time
 */
public record DriverSettings(String name, Kind kind, Duration timeout, int concurrency) {

    /** How machines are reached. */
    public sealed interface Kind {
        /** Returns a driver of this kind. */
        PowerDriver driver();

        /** The program that the driver runs, if any. */
        Optional<String> program();
    }

    /** The domains of one libvirt daemon, which a reset reverts to the named snapshot. */
    public record Libvirt(String uri, String snapshot) implements Kind {
        private static final String VIRSH = "virsh";

        @Override
        public PowerDriver driver() {
            return new LibvirtDriver(command(), snapshot);
        }

        /** virsh with its connection options. */
        public List<String> command() {
            return List.of(VIRSH, "--quiet", "--connect", uri);
        }

        @Override
        public Optional<String> program() {
            return Optional.of(VIRSH);
        }
    }

    /**
     * The virtual machines of a Proxmox VE cluster.
     *
     * @param tokenFile holds the API token; read for each call, so that it can be replaced
     * @param ca empty to trust the system's CAs
     * @param pool the Proxmox pool that receives clones
     */
    public record Proxmox(URI url, Path tokenFile, Optional<Path> ca, String pool, String snapshot) implements Kind {
        @Override
        public PowerDriver driver() {
            return new ProxmoxDriver(new ProxmoxApi(this), snapshot);
        }

        @Override
        public Optional<String> program() {
            return Optional.empty();
        }
    }

    /** The machines that magic packets to one address reach. */
    public record WakeOnLan(Address target) implements Kind {
        @Override
        public PowerDriver driver() {
            return new WakeOnLanDriver(target);
        }

        @Override
        public Optional<String> program() {
            return Optional.empty();
        }
    }

    /** A program with its first arguments. */
    public record Script(List<String> command) implements Kind {
        public Script {
            command = List.copyOf(command);
        }

        @Override
        public PowerDriver driver() {
            return new ScriptDriver(command);
        }

        @Override
        public Optional<String> program() {
            return Optional.of(command.get(0));
        }
    }
}
