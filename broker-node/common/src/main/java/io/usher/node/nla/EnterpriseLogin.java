package io.usher.node.nla;

import java.lang.reflect.InvocationTargetException;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.LoginException;

/**
 * Logs in with an enterprise name (RFC 6806), which Active Directory looks up as a user principal name.
 *
 * <p>The JDK implements these names, but Krb5LoginModule always sends the type NT-PRINCIPAL. So this class calls the
 * classes behind that module, which the program's manifest exports. It can go when the module takes a name type.
 */
final class EnterpriseLogin {

    private EnterpriseLogin() {}

    /**
     * Asks the KDC of a realm, which may refer to another one. Blocks.
     *
     * @throws LoginException with the same message and cause as from Krb5LoginModule
     */
    static Subject login(String name, String realm, String password)
            throws LoginException, KerberosClient.UnavailableException {
        try {
            KerberosTicket ticket = initialTicket(name, realm, password);
            Subject subject = new Subject();
            subject.getPrincipals().add(ticket.getClient());
            subject.getPrivateCredentials().add(ticket);
            return subject;
        } catch (InvocationTargetException e) {
            LoginException failure = new LoginException(e.getTargetException().getMessage());
            failure.initCause(e.getTargetException());
            throw failure;
        } catch (ReflectiveOperationException e) {
            throw new KerberosClient.UnavailableException("this Java runtime cannot send enterprise names: " + e);
        }
    }

    private static KerberosTicket initialTicket(String name, String realm, String password)
            throws ReflectiveOperationException {
        Class<?> realmType = Class.forName("sun.security.krb5.Realm");
        Class<?> nameType = Class.forName("sun.security.krb5.PrincipalName");
        Class<?> requestType = Class.forName("sun.security.krb5.KrbAsReqBuilder");
        Class.forName("sun.security.krb5.Config").getMethod("refresh").invoke(null);
        Object principal = nameType.getConstructor(int.class, String[].class, realmType)
                .newInstance(
                        KerberosPrincipal.KRB_NT_ENTERPRISE,
                        new String[] {name},
                        realmType.getConstructor(String.class).newInstance(realm));
        Object request =
                requestType.getConstructor(nameType, char[].class).newInstance(principal, password.toCharArray());
        requestType.getMethod("action").invoke(request);
        Object credentials = requestType.getMethod("getCreds").invoke(request);
        return (KerberosTicket) Class.forName("sun.security.jgss.krb5.Krb5Util")
                .getMethod("credsToTicket", credentials.getClass())
                .invoke(null, credentials);
    }
}
