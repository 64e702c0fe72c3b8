package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Exim on a lab machine. It requires STARTTLS and the account "usher", and delivers everything to one mailbox. */
record MailServer(LabServer machine) {

    static MailServer start(LabServer machine, String password) throws IOException {
        Files.writeString(machine.file("/etc/exim4/exim4.conf"), configuration(password));
        machine.type("""
                cd /etc/exim4 &&
                openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=mail -addext subjectAltName=IP:%s \
                    -keyout exim.key -out exim.crt &&
                chown Debian-exim exim.key && systemctl restart exim4 &&
                timeout 60 sh -c 'until ss -Hlnt sport 587 | grep -q .; do sleep 0.2; done'
                """.formatted(machine.address()));
        return new MailServer(machine);
    }

    String address() {
        return machine.address() + ":587";
    }

    Path certificate() {
        return machine.file("/etc/exim4/exim.crt");
    }

    void awaitSubject(String start) {
        await().atMost(InstalledSite.LIMIT)
                .untilAsserted(() -> assertThat(machine.file("/var/mail/admins"))
                        .isRegularFile()
                        .content()
                        .contains("\nSubject: " + start));
    }

    private static String configuration(String password) {
        return """
                primary_hostname = mail.example.org
                keep_environment =
                daemon_smtp_ports = 587
                tls_certificate = /etc/exim4/exim.crt
                tls_privatekey = /etc/exim4/exim.key
                acl_smtp_rcpt = recipient
                acl_smtp_data = message

                begin acl
                recipient:
                  accept encrypted = *
                         authenticated = *
                message:
                  accept verify = header_syntax

                begin routers
                all:
                  driver = accept
                  transport = mailbox

                begin transports
                mailbox:
                  driver = appendfile
                  file = /var/mail/admins
                  user = mail

                begin authenticators
                PLAIN:
                  driver = plaintext
                  server_prompts = :
                  server_condition = ${if eq{$auth2 $auth3}{usher %s}}
                """.formatted(password);
    }
}
