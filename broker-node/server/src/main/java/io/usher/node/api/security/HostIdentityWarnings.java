package io.usher.node.api.security;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostIdentity;
import io.usher.core.model.host.HostTrust;
import io.usher.core.state.BrokerView;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import java.util.ArrayList;
import java.util.List;

/** Warns of agentless hosts that are not verified, or that present an untrusted identity. */
final class HostIdentityWarnings {

    private static final int MAX_NAMES = 5;

    private HostIdentityWarnings() {}

    static List<Condition> of(BrokerView view) {
        if (!view.securitySettings().verifyAgentlessHosts()) {
            return ConditionType.SECURITY_SETTINGS.ofEach(unverified(view));
        }
        List<Host> changed = view.hosts().stream()
                .filter(host -> host.trust().flatMap(HostTrust::presented).isPresent())
                .toList();
        List<String> warnings = new ArrayList<>();
        changed.stream().limit(MAX_NAMES).map(HostIdentityWarnings::changed).forEach(warnings::add);
        if (changed.size() > MAX_NAMES) {
            warnings.add(changed.size() + " hosts in all present an untrusted identity; see 'usher host list'");
        }
        return ConditionType.HOST_UNTRUSTED.ofEach(warnings);
    }

    private static List<String> unverified(BrokerView view) {
        // A site without roles authenticates nobody, and so listens on loopback only.
        if (view.roles().grants().isEmpty()
                || view.hosts().stream()
                        .allMatch(host -> host.settings().agentlessAddress().isEmpty())) {
            return List.of();
        }
        String upgrade = view.featureLevel().covers(FeatureLevel.HOST_IDENTITY) ? "" : "'usher site upgrade' and ";
        return List.of("agentless hosts are not verified, so a machine at the address of one receives its users'"
                + " passwords; upgrade the gateways, then run " + upgrade
                + "'usher security update --verify-agentless-hosts'");
    }

    private static String changed(Host host) {
        HostTrust trust = host.trust().orElseThrow();
        HostIdentity presented = trust.presented().orElseThrow();
        String change = presented.isDowngradeOf(trust.trusted())
                ? "no longer uses " + (presented.certificate().isEmpty() ? "TLS" : "NLA")
                : "presents a new certificate";
        String effect = trust.awaitsKerberos()
                ? "RDP clients are refused until Kerberos proves it in a browser logon"
                : "nobody can connect";
        return "host " + host.id() + " " + change + ", so " + effect
                + "; if the change is genuine, run 'usher host trust " + host.id() + "'";
    }
}
