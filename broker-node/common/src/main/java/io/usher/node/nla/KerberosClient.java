package io.usher.node.nla;

import com.google.common.base.Throwables;
import com.sun.security.auth.module.Krb5LoginModule;
import io.usher.node.nla.NlaException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.LoginException;

/** Gets Kerberos tickets with a password. The JDK has one Kerberos configuration for a process. Thread-safe. */
final class KerberosClient {

    /** The JDK's exceptions for Kerberos are not public, but their messages have the error code of RFC 4120. */
    private static final Pattern ERROR_CODE = Pattern.compile("\\((\\d{1,3})\\)");

    private static final int UNKNOWN_ACCOUNT = 6;

    /** The password was right, but the JDK refuses another name in a reply that lacks the protection of RFC 6806. */
    private static final int NAME_CHANGED = 41;

    /**
     * By default the JDK waits 90 seconds for each KDC, and repeats requests over UDP, of which each may count as a
     * wrong password.
     */
    private static final String DEFAULTS = """
            [libdefaults]
            kdc_timeout = 3000
            max_retries = 1
            udp_preference_limit = 1
            """;

    private final WindowsDomain domain;
    private Optional<Path> configuration = Optional.empty();

    /** Kerberos cannot be used, for a reason that is not the password. */
    static final class UnavailableException extends Exception {

        private static final long serialVersionUID = 1L;

        UnavailableException(String message) {
            super(message);
        }
    }

    KerberosClient(WindowsDomain domain) {
        this.domain = domain;
    }

    /**
     * Logs a user in, and gets a ticket for a service. Blocks.
     *
     * @throws NlaException if the KDC has refused the account or its password
     */
    Kerberos ticket(WindowsAccount account, String password, String service) throws NlaException, UnavailableException {
        Subject subject = domain.mayBeEnterpriseName(account)
                ? loginByEnterpriseName(account, password)
                : login(account, password);
        // The JDK has checked that the ticket's server, unlike its client, is in the realm that was asked last.
        String realm = subject.getPrivateCredentials(KerberosTicket.class)
                .iterator()
                .next()
                .getServer()
                .getRealm();
        try {
            return Subject.callAs(subject, () -> new Kerberos(service, realm));
        } catch (CompletionException e) {
            throw new UnavailableException("the KDC has no ticket for " + service + ": " + rootMessage(e));
        }
    }

    /** The JDK takes these settings only from a file, which a cleaner of temporary files may have removed. */
    private synchronized void configure() throws UnavailableException {
        try {
            if (configuration.filter(Files::exists).isEmpty()) {
                Path file = Files.createTempFile("usher-krb5-", ".conf");
                file.toFile().deleteOnExit();
                configuration = Optional.of(Files.writeString(file, DEFAULTS + realms()));
            }
            System.setProperty(
                    "java.security.krb5.conf", configuration.orElseThrow().toString());
        } catch (IOException e) {
            throw new UnavailableException("cannot write a temporary file with the Kerberos settings: " + e);
        }
    }

    private String realms() {
        return domain.controllers().isEmpty()
                ? ""
                : domain.controllers().stream()
                        .map(controller -> "kdc = " + controller + "\n")
                        .collect(Collectors.joining("", "[realms]\n" + domain.realm() + " = {\n", "}\n"));
    }

    private Subject loginByEnterpriseName(WindowsAccount account, String password)
            throws NlaException, UnavailableException {
        String obstacle;
        try {
            return loginAtOwnRealm(account.user(), password);
        } catch (UnavailableException e) {
            obstacle = e.getMessage();
        }
        // The suffix may be a realm of its own.
        try {
            return login(account, password);
        } catch (UnavailableException e) {
            throw new UnavailableException(obstacle + "; for " + account.domainPart() + ", " + e.getMessage());
        }
    }

    private Subject loginAtOwnRealm(String enterpriseName, String password) throws NlaException, UnavailableException {
        configure();
        try {
            return EnterpriseLogin.login(enterpriseName, domain.realm(), password);
        } catch (LoginException e) {
            if (errorCode(e) == UNKNOWN_ACCOUNT || errorCode(e) == NAME_CHANGED) {
                throw new UnavailableException("the KDC of " + domain.name() + " reports: " + e.getMessage());
            }
            throw refusal(e);
        }
    }

    private Subject login(WindowsAccount account, String password) throws NlaException, UnavailableException {
        String realm = domain.realm(account)
                .orElseThrow(() -> new UnavailableException("Kerberos needs the DNS name of the account's domain"));
        String principal = account.userPart() + "@" + realm;
        configure();
        Subject subject = new Subject();
        Map<String, Object> credentials = new HashMap<>(Map.of(
                "javax.security.auth.login.name",
                principal,
                "javax.security.auth.login.password",
                password.toCharArray()));
        Krb5LoginModule module = new Krb5LoginModule();
        module.initialize(subject, null, credentials, Map.of("useFirstPass", "true", "refreshKrb5Config", "true"));
        try {
            module.login();
            module.commit();
            return subject;
        } catch (LoginException e) {
            throw refusal(e);
        }
    }

    /** An error that is not known to leave the password unchecked counts as a refusal. */
    private static NlaException refusal(LoginException failure) throws UnavailableException {
        String message = String.valueOf(failure.getMessage());
        if (failure.getCause() instanceof IOException || message.contains("Cannot locate KDC")) {
            throw new UnavailableException("no KDC was reached: " + rootMessage(failure));
        }
        Kind kind = switch (errorCode(failure)) {
            // No such account; pre-authentication failed; the reply cannot be decrypted.
            case UNKNOWN_ACCOUNT, 24, 31 -> Kind.WRONG_PASSWORD;
            case 23 -> Kind.PASSWORD_EXPIRED;
            case 1, 18 -> Kind.ACCOUNT_LOCKED;
            case 12 -> Kind.LOGON_DENIED;
            // No common encryption type; service unavailable; clock skew; wrong realm.
            case 14, 29, 37, 68 -> throw new UnavailableException("the KDC reports: " + message);
            default -> message.contains("Checksum failed") ? Kind.WRONG_PASSWORD : Kind.FAILED;
        };
        String hint = kind == Kind.LOGON_DENIED
                ? "; check logon hours, the \"Log On To\" list and authentication policies"
                : "";
        return new NlaException(kind, "the KDC reports: " + message + hint);
    }

    private static int errorCode(LoginException failure) {
        Matcher code = ERROR_CODE.matcher(String.valueOf(failure.getMessage()));
        return code.find() ? Integer.parseInt(code.group(1)) : 0;
    }

    private static String rootMessage(Exception failure) {
        return Throwables.getCausalChain(failure).stream()
                .skip(1)
                .map(Throwable::getMessage)
                .filter(message -> message != null)
                .findFirst()
                .orElse(failure.toString());
    }
}
