package io.usher.node.agent.config;

import io.usher.node.config.Address;
import io.usher.node.config.ClientTls;
import io.usher.node.telemetry.LogThreshold;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Everything that an agent has to know before it starts.
 *
 * @param host the host it speaks for
 * @param brokers brokers of the site; any of them will do at any time
 * @param site id of the site that the agent belongs to; empty for the only one that the brokers serve
 * @param tls how it proves itself to brokers; without it they are on loopback
 * @param door where it lets users in; empty where clients go straight to the session host
 * @param source where it learns of sessions
 * @param counters counters of the administrator's own; empty for none
 * @param endOutsideLease whether all sessions end when the host's lease has run out
 * @param logon what it does for portals
 * @param health what it checks besides the RDP server
 * @param logLevel how much is logged
 */
public record AgentConfig(
        Host host,
        List<Address> brokers,
        Optional<String> site,
        Optional<ClientTls> tls,
        Optional<Door> door,
        Source source,
        Optional<OwnCounters> counters,
        boolean endOutsideLease,
        Logon logon,
        Health health,
        LogThreshold logLevel) {
    public AgentConfig {
        brokers = List.copyOf(brokers);
    }

    /**
     * A host as its agent proposes it. Weight and seats count for a host that is new to the site.
     *
     * @param id its id
     * @param pool id of the pool that it belongs to
     * @param endpoint where clients go
     * @param weight share of sessions compared with other hosts; 0 for the pool's weight
     * @param maxSessions seats; 0 for the pool's number
     */
    public record Host(
            String id, String pool, Address endpoint, int weight, int maxSessions, List<String> rebootCommand) {}

    /**
     * The agent's RDP listener ({@code door} in the configuration).
     *
     * @param listen where clients arrive
     * @param sessionHost the session host behind it
     * @param withoutTls whether it accepts clients without TLS, too
     */
    public record Door(Address listen, Address sessionHost, boolean withoutTls) {}

    /**
     * Custom load counters.
     *
     * @param program prints them
     * @param interval how often it is run
     */
    public record OwnCounters(List<String> program, Duration interval) {}

    /**
     * What the agent does for portals.
     *
     * @param checksPasswords whether it checks passwords
     * @param pamService the PAM service that checks them
     * @param reusesPassword whether a new desktop gets the typed password instead of a one-time password
     */
    public record Logon(boolean checksPasswords, String pamService, boolean reusesPassword) {

        /** Returns the PAM service that checks passwords for portals; empty if the host checks none. */
        public Optional<String> checkingService() {
            return Optional.of(pamService).filter(service -> checksPasswords);
        }
    }

    /**
     * Health checks.
     *
     * @param interval of all checks but those of directories
     * @param directories that have to be writable and have free space
     */
    public record Health(
            Duration interval, List<Path> directories, long minFreeBytes, Optional<List<String>> program) {}

    /** The file in which the agent saves the brokers that it learns; empty unless it has a TLS directory. */
    public Optional<Path> brokersFile() {
        return tls.filter(ClientTls::isRenewed).map(files -> files.authorities().resolveSibling("brokers"));
    }

    /** Where the agent learns of sessions. */
    public sealed interface Source {

        /** The xrdp of this machine. */
        record Xrdp() implements Source {}

        /** The GNOME desktops that the agent starts on this machine. */
        record Gnome() implements Source {
            /** Of the package usher-host-gnome. */
            public static final String PAM_SERVICE = "usher-desktop";
        }

        /** The systemd-logind of this machine. */
        record Logind() implements Source {}

        /** The utmp of this machine. */
        record Utmp() implements Source {}

        /**
         * Programs of the administrator.
         *
         * @param list prints the sessions
         * @param end ends one
         * @param disconnect disconnects the client of one
         * @param reset ends one by force; empty where that cannot be done
         * @param message shows a message in one; empty where that cannot be done
         * @param timeLimit longest time that one run may take
         */
        record Command(
                List<String> list,
                List<String> end,
                List<String> disconnect,
                List<String> reset,
                List<String> message,
                Duration timeLimit)
                implements Source {}

        /**
         * Sessions that exist only in the agent.
         *
         * @param hosts hosts that this process simulates; with more than one, ids get a number
         */
        record Simulate(int hosts) implements Source {}
    }
}
