package io.usher.node.api.counts;

import io.usher.core.decide.clone.CloneRules;
import io.usher.core.decide.health.HomeFolders;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.Pool;
import io.usher.core.state.BrokerView;
import io.usher.proto.v1.HostHold;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Explains why a host gets no new user because of the files on it. */
final class HostHolds {

    private HostHolds() {}

    static Optional<HostHold> of(Host host, BrokerView view) {
        Pool pool = view.pool(host.pool()).orElseThrow();
        if (host.hasOwnersFiles() && !view.bindings().isInForce(pool, host.id())) {
            return Optional.of(host.files().unasked() ? unasked(host, pool) : ofOwner(host, pool));
        }
        boolean isWrongKind = CloneRules.isWrongKind(view, host);
        boolean isDue =
                pool.settings().powerPolicy().resetAfterLogOff() && host.power().isPresent();
        if ((isWrongKind || isDue) && view.seats(host.id()).taken() == 0 && HomeFolders.keepsFiles(view, host)) {
            return Optional.of(hold(
                    "home folders",
                    "Its disk may have the home folders of users. Save them, and run 'usher host reset " + host.id()
                            + "'. If they need not be kept, run 'usher pool update " + pool.id()
                            + " --disposable-homes true'."));
        }
        return isWrongKind
                ? Optional.of(hold(
                        "to be replaced",
                        "It was created before --dedicated was changed. The pool replaces it once it is empty."))
                : Optional.empty();
    }

    private static HostHold unasked(Host host, Pool pool) {
        String until = host.isFromTemplate() && pool.rollout().restored()
                ? ", and you have run 'usher pool resume " + pool.id() + "'."
                : ".";
        return hold(
                "owner unknown",
                "The site was restored or rolled back. The host waits until its agent has said who has used it"
                        + until);
    }

    private static HostHold ofOwner(Host host, Pool pool) {
        List<String> ways = new ArrayList<>();
        ways.add(
                pool.settings().dedication().isOn()
                        ? "To give it to a user with these files, run 'usher binding create " + host.id() + " --pool "
                                + pool.id() + " --user USER'."
                        : "Its pool is not dedicated, so not even its owner gets it.");
        if (host.power().isPresent()) {
            ways.add("To erase it, run 'usher host reset " + host.id() + "'.");
        }
        if (!host.isFromTemplate()) {
            ways.add("If you have removed the files, run 'usher binding delete " + host.id() + " --cleaned'.");
        }
        return hold(
                host.files().owner().map(owner -> "files of " + owner).orElse("may have a user's files"),
                String.join(" ", ways));
    }

    private static HostHold hold(String reason, String advice) {
        return HostHold.newBuilder().setReason(reason).setAdvice(advice).build();
    }
}
