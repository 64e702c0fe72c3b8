package io.usher.it.desktops;

import io.usher.it.signin.Slapd;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.stream.Stream;

/** What an administrator and the help desk do to an installed site in a browser, with a real directory. */
final class ConsoleAdministration implements AutoCloseable {
    private static final String WORKSTATION = "10.99.0.1";

    private final InstalledSite site;
    private final LabUser carol;
    private final Slapd directory;
    private final MailServer mail;
    private String authenticatorSecret = "";

    ConsoleAdministration(InstalledSite site, Path folder) throws IOException, GeneralSecurityException {
        this.site = site;
        carol = site.newUser("carol");
        mail = MailServer.start(site.host(), carol.password());
        directory =
                Slapd.start(folder, carol.password(), WORKSTATION, site.lab().intoClientNetwork());
    }

    /** Connects directory and mail server, requires a second factor, and publishes an application to Carol's group. */
    void prepareTheSite() throws IOException {
        play(
                "prepare",
                site.portal(0),
                "ldap://" + WORKSTATION + ":" + directory.port(),
                directory.authority().toString(),
                mail.address(),
                mail.certificate().toString());
        mail.awaitSubject("[Usher] Test: ");
    }

    /** A broker sends it after a minute without a primary. */
    void awaitAlertFrom(LabServer broker) {
        mail.awaitSubject("[Usher] broker " + broker.name() + " of site bremen has had no primary");
    }

    /** Carol and the help desk use another portal than the administrator. */
    void replaceCarolsPhone() throws IOException {
        site.brokers().get(1).awaitLog("usher-gateway", "applied the site's sign-in.directory settings");
        authenticatorSecret = play("replaceLostPhone", site.portal(1)).strip();
    }

    /** Replaces the schedule of the first steps, and returns when each broker has one backup. */
    void scheduleBackups(String passphrase) throws IOException {
        site.brokers().forEach(broker -> broker.type("rm /var/lib/usher-backups/*.backup"));
        play("backUpEveryBroker", site.portal(0), passphrase);
    }

    /** Lets users sign in with their host accounts again, and without a second factor. */
    void undoSignInSettings() {
        site.usher("site config set sign-in.host-accounts=true --unset sign-in.directory");
        site.usher("security update --second-factor=off --enroll-until=always --yes");
        site.brokers().forEach(broker -> broker.awaitLog("usher-gateway", "the site's sign-in.host-accounts settings"));
    }

    /** Needs the directory's password and the secret of her app, both of which the site has sealed. */
    void carolOpensHerApplication(String portal) throws IOException {
        play("openApplication", portal, authenticatorSecret);
    }

    private String play(String story, String portal, String... more) throws IOException {
        return site.runInBrowser(
                "first-administration.mjs",
                Stream.concat(Stream.of(story, portal, carol.password()), Stream.of(more))
                        .toArray(String[]::new));
    }

    @Override
    public void close() {
        directory.close();
    }
}
