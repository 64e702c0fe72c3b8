package io.usher.node.api.security;

import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostIdentity;
import io.usher.core.model.host.HostTrust;
import io.usher.core.state.BrokerView;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import java.util.ArrayList;
import java.util.List;

/** Warns of agentless hosts that present an untrusted identity. */
final class HostIdentityWarnings {

    private static final int MAX_NAMES = 5;

    private HostIdentityWarnings() {}

    static List<Condition> of(BrokerView view) {
        List<Host> changed = view.hosts().stream()
                .filter(host -> host.trust().flatMap(HostTrust::presented).isPresent())
                .toList();
        List<Problem> warnings = new ArrayList<>();
        changed.stream().limit(MAX_NAMES).map(HostIdentityWarnings::changed).forEach(warnings::add);
        if (changed.size() > MAX_NAMES) {
            warnings.add(new Problem(
                    changed.size() + " hosts in all present an untrusted identity", "see 'usher host list'"));
        }
        return ConditionType.HOST_UNTRUSTED.ofEach(warnings);
    }

    private static Problem changed(Host host) {
        HostTrust trust = host.trust().orElseThrow();
        HostIdentity presented = trust.presented().orElseThrow();
        if (!trust.isEstablished()) {
            String problem = presented.certificate().isEmpty()
                    ? "offers no TLS 1.2, so passwords may be readable in transit"
                    : "presents a first certificate that agentless-hosts.ca does not prove for its name";
            return new Problem(
                    "nobody can connect to host " + host.id() + ", which " + problem,
                    "correct that, or accept the host with 'usher host trust " + host.id() + "'");
        }
        String change = presented.isDowngradeOf(trust.trusted())
                ? "no longer uses " + (presented.certificate().isEmpty() ? "TLS" : "NLA")
                : "presents a new certificate";
        String effect = trust.awaitsKerberos()
                ? "RDP clients are refused until Kerberos proves it in a browser logon"
                : "nobody can connect";
        return new Problem(
                "host " + host.id() + " " + change + ", so " + effect,
                "if the change is genuine, run 'usher host trust " + host.id() + "'");
    }
}
