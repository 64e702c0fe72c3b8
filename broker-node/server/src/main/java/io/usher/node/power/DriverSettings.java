package io.usher.node.power;

import io.usher.node.config.Address;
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
            return new LibvirtDriver(List.of(VIRSH, "--quiet", "--connect", uri), snapshot);
        }

        @Override
        public Optional<String> program() {
            return Optional.of(VIRSH);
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
