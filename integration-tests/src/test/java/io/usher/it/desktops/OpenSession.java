package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import io.usher.it.cluster.Waiting;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import java.io.IOException;

/**
 * A session on the installed site's host that has to survive what a story does.
 *
 * @param xServer the process id of its X server: the same number is the same session
 */
record OpenSession(InstalledSite site, LabUser user, String xServer) {

    /** Opens a terminal for a new user with a stock client, and disconnects. */
    static OpenSession start(InstalledSite site) throws IOException {
        return start(site, site.newUser());
    }

    static OpenSession start(InstalledSite site, LabUser user) throws IOException {
        Assignment first = assign(site, user, "terminal");
        DesktopClient client = site.lab().connect(user, first.getEndpoint(), first.getTicket(), 0);
        site.awaitProgram(user, "xterm");
        client.close();
        return new OpenSession(site, user, site.processes(user, "Xorg").get(0));
    }

    /** Connects a stock client to it, and disconnects. */
    Assignment reconnect() throws IOException {
        Assignment again = assign(site, user, "terminal");
        assertThat(again.getRule()).isIn(Assignment.Rule.RULE_RECONNECTED, Assignment.Rule.RULE_EXISTING_SESSION);
        Waiting.until("the previous client has left", LIMIT, () -> !hasClient());
        DesktopClient client = site.lab().connect(user, again.getEndpoint(), again.getTicket(), 0);
        Waiting.until(user + " is connected again", LIMIT, this::hasClient);
        assertRunning();
        client.close();
        return again;
    }

    void assertRunning() {
        assertThat(site.processes(user, "Xorg")).containsExactly(xServer);
    }

    private boolean hasClient() {
        return site.host().type("ss -H -x state established").contains("/xrdp_display_");
    }

    static Assignment assign(InstalledSite site, LabUser user, String resource) throws IOException {
        AssignSessionResponse.Builder response = AssignSessionResponse.newBuilder();
        JsonFormat.parser().merge(site.usher("assign --user " + user.name() + " " + resource + " -o json"), response);
        return response.getAssignment();
    }
}
