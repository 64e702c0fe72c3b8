package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;

/** Who may read the access record of a site that the setup commands made, and what it tells. */
record AccessRecordChecks(SetUpSite site) {

    /** A SIEM sees names and nothing else; monitoring sees everything else and no names. */
    void showsNamesToReportersOnly() throws Exception {
        site.usher("assign --user rita desktop --client-address 192.0.2.44");
        Machine siem = logIn("siem", "reporter");
        Machine monitoring = logIn("prometheus", "auditor");

        assertThat(siem.usher("report events --csv"))
                .contains(",enrollment,h1,127.", ",launch,rita,192.0.2.44,,,desktop,h1,");
        assertThat(siem.attempt("session list").output()).contains("needs one of these roles");
        assertThat(monitoring.attempt("report usage").output()).contains("needs one of these roles: admin or reporter");
        assertThat(monitoring.usher("report totals --by host --without-names")).contains("h1");
    }

    /** The brokers that joined later have what happened before. */
    void outlivesTheFirstBroker() throws Exception {
        assertThat(site.usher("report events --kind enrollment --csv"))
                .contains(",enrollment,h1,")
                .doesNotContain("Warning", "Note");
    }

    private Machine logIn(String name, String role) throws Exception {
        Machine machine = site.machine(name);
        machine.usher(
                "login " + SetUpSite.find(site.usher("token create user " + name + " --role " + role), "usher_\\S+"));
        return machine;
    }
}
