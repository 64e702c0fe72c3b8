package io.usher.node.gateway.portal;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import java.io.IOException;
import java.net.InetAddress;
import javax.net.ssl.SSLContext;

/** An LDAP server on loopback, with the search account cn=usher and its password "secret". */
final class MemoryDirectory {
    static final String BASE = "dc=example";

    private MemoryDirectory() {}

    static InMemoryDirectoryServer start(SSLContext tls) throws IOException {
        try {
            InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig(BASE);
            config.setSchema(null);
            config.addAdditionalBindCredentials("cn=usher", "secret");
            config.setListenerConfigs(InMemoryListenerConfig.createLDAPSConfig(
                    "ldaps", InetAddress.getLoopbackAddress(), 0, tls.getServerSocketFactory(), null));
            InMemoryDirectoryServer directory = new InMemoryDirectoryServer(config);
            directory.add(new Entry(BASE, new Attribute("objectClass", "domain")));
            directory.startListening();
            return directory;
        } catch (LDAPException e) {
            throw new IOException(e);
        }
    }
}
