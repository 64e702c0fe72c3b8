package io.usher.node.agent.slice;

import io.usher.node.agent.slice.Unit.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells which of a user's processes belong to which login. All logins of a user share one service manager, so what
 * could belong to two of them is ended with neither.
 *
 * @param logins those that are open
 */
record UserSlice(List<Unit> units, List<Login> logins) {

    static UserSlice of(long uid, List<Unit> units, List<String> openIds) {
        return new UserSlice(
                units,
                units.stream()
                        .filter(unit -> unit.kind() == Kind.LOGIN)
                        .map(unit -> new Login(uid, unit.loginId().orElseThrow(), unit.startTicks()))
                        .filter(login -> openIds.contains(login.id()))
                        .toList());
    }

    /** Counts a login as open, to find what it has left behind. */
    UserSlice with(Login ended) {
        Stream<Login> others = logins.stream().filter(login -> !login.id().equals(ended.id()));
        return new UserSlice(units, Stream.concat(Stream.of(ended), others).toList());
    }

    /** The open logins to which a unit may belong. */
    List<Login> owners(Unit unit) {
        Optional<String> id = unit.loginId();
        if (id.isPresent()) {
            return logins.stream().filter(login -> login.id().equals(id.get())).toList();
        }
        long start = unit.kind() == Kind.DESKTOP_SERVICE
                ? unit.processes().stream()
                        .filter(UserProcess::isDetached)
                        .mapToLong(UserProcess::startTicks)
                        .min()
                        .orElse(Long.MAX_VALUE)
                : unit.startTicks();
        return logins.stream().filter(login -> login.startTicks() <= start).toList();
    }

    /** What has outlived the login that started it. */
    List<Unit> jobs() {
        return units.stream().filter(unit -> owners(unit).isEmpty()).toList();
    }

    /**
     * What a reset kills.
     *
     * @param lingers whether the user's services are meant to run without a login
     */
    List<Unit> unitsOf(Login login, boolean lingers) {
        return units.stream()
                .filter(unit -> owners(unit).equals(List.of(login)))
                .filter(unit -> !lingers
                        || !unit.name().endsWith(".service")
                        || unit.name().startsWith("run-"))
                .toList();
    }

    /** What a log-off ends. Root's processes stay: one of them has to close the session with PAM. */
    List<UserProcess> leftovers(Login login, boolean lingers) {
        return unitsOf(login, lingers).stream()
                .filter(unit -> unit.kind() != Kind.OWN_SERVICE && !unit.name().startsWith("run-"))
                .flatMap(unit -> unit.processes().stream())
                .filter(process -> !process.isDetached() && !process.isRoot())
                .toList();
    }

    /** Whether stopping the user's service manager would end a job. */
    static boolean hasManagedJobs(List<Unit> units) {
        return units.stream().anyMatch(unit -> unit.kind() != Kind.LOGIN && unit.hasDetached());
    }
}
