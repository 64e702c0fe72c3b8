package io.usher.node.gateway.site;

import com.google.common.collect.Iterables;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.siteconfig.ProbeSteps;
import io.usher.node.wire.HostNames;
import io.usher.node.wire.Sockets;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/** Tests whether this gateway reaches the Kerberos servers of a Windows domain. Blocks. */
final class DomainProbe {
    private static final int KERBEROS_PORT = 88;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_FROM_DNS = 4;
    private static final String REMEDY = "let this gateway reach TCP port 88, or correct windows.domain-controllers;"
            + " without Kerberos, logons use NTLM";

    private DomainProbe() {}

    static void run(WindowsDomain domain, ProbeSteps steps) {
        if (!WindowsDomain.isDnsName(domain.name())) {
            steps.note("Find the domain controllers", "not tested: without the domain's DNS name, logons use NTLM");
            return;
        }
        boolean isListed = !domain.controllers().isEmpty();
        List<String> hosts = isListed ? domain.controllers() : discover(domain, steps);
        for (String host : hosts) {
            steps.begin("Connect to " + host, REMEDY);
            try {
                HostNames.connect(host, KERBEROS_PORT, TIMEOUT, Socket::new).close();
                steps.pass("the Kerberos port is open");
                if (!isListed) {
                    // DNS also lists the controllers of other locations, which need not be reachable.
                    return;
                }
            } catch (IOException e) {
                if (isListed || host.equals(Iterables.getLast(hosts))) {
                    steps.fail(Sockets.errorMessage(e));
                } else {
                    steps.pass("skipped: " + Sockets.errorMessage(e));
                }
            }
        }
    }

    private static List<String> discover(WindowsDomain domain, ProbeSteps steps) {
        String name = "_kerberos._tcp." + domain.name();
        steps.begin("Find the domain controllers", "check windows.domain, or set windows.domain-controllers");
        try {
            List<String> hosts = targets(name);
            steps.pass(String.join(", ", hosts));
            return hosts;
        } catch (NamingException e) {
            steps.fail("cannot look up " + name + ": " + e.getExplanation());
            return List.of();
        }
    }

    @SuppressWarnings({"JdkObsolete", "BanJNDI"}) // JNDI is the JDK's only SRV client. DNS returns no Java objects.
    private static List<String> targets(String name) throws NamingException {
        DirContext dns = new InitialDirContext(new Hashtable<>(Map.of(
                Context.INITIAL_CONTEXT_FACTORY,
                "com.sun.jndi.dns.DnsContextFactory",
                "com.sun.jndi.dns.timeout.retries",
                "2")));
        try {
            Attribute records = dns.getAttributes(name, new String[] {"SRV"}).get("SRV");
            if (records == null) {
                throw new NamingException("it has no SRV records");
            }
            return preferredHosts(Collections.list(records.getAll()));
        } finally {
            dns.close();
        }
    }

    /**
     * Returns the hosts that Kerberos tries first.
     *
     * @param records priority, weight, port and host of each
     */
    static List<String> preferredHosts(List<?> records) {
        return records.stream()
                .map(entry -> entry.toString().split(" ", 4))
                .sorted(Comparator.comparingInt(fields -> Integer.parseInt(fields[0])))
                .map(fields -> fields[3].replaceFirst("\\.$", ""))
                .limit(MAX_FROM_DNS)
                .toList();
    }
}
