package io.usher.node.gateway.directory;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchRequest;
import io.usher.node.siteconfig.ProbeSteps;
import io.usher.node.tls.TrustSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocketFactory;

/** Goes through the steps of a sign-in on each server, without a user's password. Blocks. */
public final class DirectoryProbe {
    private static final String TLS_REMEDY =
            "the server needs TLS, with a valid certificate for this name from a CA in sign-in.directory.ca";

    private final DirectorySettings settings;
    private final String user;
    private final ProbeSteps steps;

    /** Prepares a test that also looks up a user, unless that is empty. */
    public DirectoryProbe(DirectorySettings settings, String user, ProbeSteps steps) {
        this.settings = settings;
        this.user = user.strip();
        this.steps = steps;
    }

    /** Runs the test. */
    public void run() throws IOException {
        SSLSocketFactory tls = TrustSource.context(settings.authorities()).getSocketFactory();
        for (URI address : settings.servers()) {
            ServerConnection server = new ServerConnection(address, tls, Directory.TIME);
            try (server) {
                connect(server, address);
                search(server);
            } catch (UnknownHostException e) {
                steps.fail("the name is unknown");
            } catch (LDAPException e) {
                steps.fail(server.isLate() ? "the server did not respond in time" : Directory.reason(e));
            } catch (DirectoryException e) {
                // The other servers would say the same, and each wrong password counts towards a lockout.
                steps.fail(String.valueOf(e.getMessage()));
                return;
            }
        }
    }

    private void connect(ServerConnection server, URI address) throws UnknownHostException, LDAPException {
        steps.begin("Resolve " + server.host(), "check sign-in.directory.servers and the gateway's DNS");
        steps.pass(Arrays.stream(InetAddress.getAllByName(server.host()))
                .map(InetAddress::getHostAddress)
                .collect(Collectors.joining(", ")));
        steps.begin("Connect to " + address, "check the port, and that the firewall lets this gateway through");
        Socket socket = server.openSocket();
        steps.pass("connected");
        steps.begin(
                "Start TLS",
                DirectorySyntax.portProblem(address)
                        .map(problem -> "sign-in.directory.servers " + problem)
                        .orElse(TLS_REMEDY));
        server.startTls(socket);
        steps.pass("the certificate is trusted");
    }

    private void search(ServerConnection server) throws LDAPException, DirectoryException {
        if (!(settings.access() instanceof DirectorySettings.SearchAccount account)) {
            steps.note("Bind", "not tested, nor are the base DN and users: that needs a service account");
            return;
        }
        PasswordCheck check = new PasswordCheck(settings, server, user);
        steps.begin("Bind", "");
        check.bindSearchAccount();
        steps.pass(account.name());
        steps.begin("Read the base DN", "correct sign-in.directory.base, or let the service account read it");
        if (server.read(settings.base(), SearchRequest.NO_ATTRIBUTES).isEmpty()) {
            throw new DirectoryException("there is no entry " + settings.base());
        }
        boolean isActiveDirectory = server.isActiveDirectory();
        steps.pass(settings.base() + (isActiveDirectory ? " in Active Directory" : ""));
        if (!user.isEmpty()) {
            lookUp(check, isActiveDirectory);
        }
    }

    private void lookUp(PasswordCheck check, boolean isActiveDirectory) throws LDAPException, DirectoryException {
        steps.begin("Find the user", "");
        String attribute = check.nameAttribute(isActiveDirectory);
        Entry entry = check.find(attribute, isActiveDirectory)
                .orElseThrow(() -> new DirectoryException("no entry below the base DN has " + attribute + "=" + user
                        + "; check the name, sign-in.directory.base and sign-in.directory.attribute"));
        if (AccountStatus.isClosed(entry, Instant.now())) {
            throw new DirectoryException(entry.getDN() + " is disabled or has expired; enable it, or try another user");
        }
        steps.pass(entry.getDN());
        steps.begin("Read the groups", "");
        Person person = check.person(entry, isActiveDirectory);
        steps.found(person.name(), person.groups());
        steps.pass(
                person.groups().isEmpty()
                        ? "none; groups count only if they are below the base DN"
                        : person.groups().size() + " found");
    }
}
