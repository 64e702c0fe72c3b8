package io.usher.node.api.error;

import io.usher.core.decide.clone.CloneRules;
import io.usher.core.decide.clone.Protection;
import io.usher.core.model.host.Host;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** What an administrator has to do, in this order. */
public final class Steps {
    private static final int MAX_COMMANDS = 3;

    private final List<String> steps = new ArrayList<>();

    /** The steps that erase the machine of a host, whatever holds it now. */
    public static Steps toErase(BrokerView view, Host host) {
        Steps steps = toEmpty(view, host);
        if (host.isFromTemplate() && CloneRules.isRestored(view, host)) {
            steps.run("pool resume " + host.pool());
        }
        if (!Protection.fromDeletion(view, host).yieldsToAdministrator()) {
            steps.run("binding delete " + host.id());
        }
        return steps.run("host reset " + host.id());
    }

    /** The steps that end the sessions of a host. One that is not up cannot log anyone off. */
    static Steps toEmpty(BrokerView view, Host host) {
        Steps steps = new Steps();
        Collection<Session> sessions = view.sessionsOn(host.id());
        if (host.isUp() && !sessions.isEmpty()) {
            return steps.run("session log-off --host " + host.id()).add("wait until its sessions have ended");
        }
        sessions.stream().limit(MAX_COMMANDS).forEach(session -> steps.run("session end " + session.id()));
        return sessions.size() > MAX_COMMANDS
                ? steps.add("end the others that 'usher session list --host " + host.id() + "' shows")
                : steps;
    }

    Steps run(String command) {
        return add("run 'usher " + command + "'");
    }

    Steps add(String step) {
        steps.add(step);
        return this;
    }

    boolean isEmpty() {
        return steps.isEmpty();
    }

    @Override
    public String toString() {
        return String.join(", then ", steps);
    }
}
