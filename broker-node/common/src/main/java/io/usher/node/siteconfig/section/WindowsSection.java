package io.usher.node.siteconfig.section;

import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import java.util.List;
import java.util.Set;

/** The domain with which portals log users on to hosts that require NLA. */
public final class WindowsSection implements ConfigSection {
    public static final ConfigKey<String> DOMAIN = ConfigKey.of(
            "Domain",
            Option.optional(
                    "windows.domain",
                    OptionTypes.text("DOMAIN", "a domain, such as corp.example or CORP", WindowsDomain::isName),
                    "corp.example",
                    "Windows domain of users whose names have none, at hosts that require NLA. Kerberos needs",
                    "its DNS name; a NetBIOS name allows only NTLM. Default: the hosts' local accounts."));
    public static final ConfigKey<String> NETBIOS_NAME = ConfigKey.of(
                    "NetBIOS name",
                    Option.optional(
                            "windows.netbios-name",
                            OptionTypes.text(
                                    "NAME",
                                    "a name of up to 15 characters, such as ACME",
                                    WindowsDomain::isNetbiosName),
                            "ACME",
                            "NetBIOS name of windows.domain, so that accounts written with it use Kerberos. Default:",
                            "the first label of windows.domain."))
            .advanced();
    public static final ConfigKey<List<String>> CONTROLLERS = ConfigKey.of(
            "Domain controllers",
            Option.optional(
                    "windows.domain-controllers",
                    new ListType<>(
                            OptionTypes.text("HOST", "a host name or an IP address", WindowsDomain::isController)),
                    "['dc1.corp.example', 'dc2.corp.example']",
                    "Kerberos servers of windows.domain, at TCP port 88. Default: those in its DNS SRV records."));

    @Override
    public String id() {
        return "windows";
    }

    @Override
    public String title() {
        return "Windows domain";
    }

    @Override
    public String help() {
        return "The domain in which the portal logs users on to Windows hosts.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.PORTALS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(DOMAIN, NETBIOS_NAME, CONTROLLERS);
    }

    @Override
    public void check(ConfigValues values, ConfigProblems problems) {
        for (ConfigKey<?> key : List.of(NETBIOS_NAME, CONTROLLERS)) {
            if (values.isSet(key) && !WindowsDomain.isDnsName(domain(values).name())) {
                problems.add(key, "requires the domain's DNS name, such as corp.example, in " + DOMAIN.name());
            }
        }
    }

    /** Returns the domain that the values describe. */
    public static WindowsDomain domain(ConfigValues values) {
        return new WindowsDomain(
                values.find(DOMAIN).orElse(""),
                values.find(NETBIOS_NAME).orElse(""),
                values.find(CONTROLLERS).orElse(List.of()));
    }
}
