package io.usher.it.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The other systems that are measured for comparison. All run the whole time, idle while another system is measured, as
 * the site is.
 *
 * @param etcd empty where it is not installed or left out
 * @param postgres empty where it is not installed or left out
 * @param beside a site of another installation of Usher
 */
record Peers(Optional<EtcdCluster> etcd, Optional<PostgresServer> postgres, Optional<UsherSite> beside)
        implements AutoCloseable {

    /**
     * Starts the systems that are installed on this machine.
     *
     * @param etcd starts it; empty to leave it out
     */
    static Peers start(
            Path folder,
            Optional<Function<Path, EtcdCluster>> etcd,
            boolean withPostgres,
            Optional<UsherSite> beside,
            Consumer<String> progress) {
        return new Peers(
                isThere("etcd", etcd.isPresent(), EtcdCluster.isInstalled(), progress)
                        ? etcd.map(start -> start.apply(folder.resolve("etcd")))
                        : Optional.empty(),
                isThere("PostgreSQL", withPostgres, PostgresServer.isInstalled(), progress)
                        ? Optional.of(PostgresServer.start(folder.resolve("postgres.log")))
                        : Optional.empty(),
                beside);
    }

    private static boolean isThere(String name, boolean wanted, boolean installed, Consumer<String> progress) {
        if (!wanted || !installed) {
            progress.accept(name + " is not measured: " + (wanted ? "it is not installed" : "skipped on request"));
        }
        return wanted && installed;
    }

    /** Names and versions. */
    List<String> versions() {
        return Stream.of(
                        etcd.flatMap(found -> EtcdCluster.version()),
                        postgres.flatMap(found -> PostgresServer.version()))
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public void close() {
        etcd.ifPresent(EtcdCluster::close);
        postgres.ifPresent(PostgresServer::close);
        beside.ifPresent(UsherSite::close);
    }
}
