package io.ottla.broker.security.kerberos;

import java.io.File;
import java.util.Map;
import java.util.Set;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslServer;

/**
 * Checks the Kerberos tickets with which clients log in to this node. The tickets are for this service, whose keys are
 * in the key tab. Each login looks at the key tab, so new keys need no restart. To check a ticket, the service needs
 * only its keys, and does not ask the Kerberos server. Immutable. Do not call it on an I/O loop, because it reads
 * files.
 */
public final class KerberosService {
    private static final String MECHANISM = "GSSAPI";

    /** Kafka's clients neither sign nor encrypt by SASL after the login. */
    private static final Map<String, String> LOGIN_ONLY = Map.of(Sasl.QOP, "auth");

    private final KerberosPrincipal principal;
    private final File keyTab;
    private final Subject subject;
    private final ShortNames names;

    /**
     * @param principal the service's name, such as {@code kafka/broker1.example.com@EXAMPLE.COM}
     * @throws IllegalArgumentException if the principal is not valid, or has no key in the file. The message says which
     */
    public KerberosService(String principal, File keyTab, ShortNames names) {
        this.principal = principal(principal);
        this.keyTab = keyTab;
        this.names = names;
        KeyTab keys = KeyTab.getInstance(this.principal, keyTab);
        if (keys.getKeys(this.principal).length == 0) {
            throw new IllegalArgumentException("the key tab " + keyTab + " has no key for " + this.principal);
        }
        this.subject = new Subject(true, Set.of(this.principal), Set.of(), Set.of(keys));
    }

    private static KerberosPrincipal principal(String name) {
        try {
            return new KerberosPrincipal(name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    name + " is no principal such as kafka/broker1.example.com@EXAMPLE.COM: " + e.getMessage(), e);
        }
    }

    /** Returns the default realm of the JVM's Kerberos configuration; empty if there is none. */
    public static String defaultRealm() {
        try {
            return new KerberosPrincipal("any").getRealm();
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** The first component of the principal, such as {@code kafka}. */
    public String name() {
        return principal.getName().split("[/@]", 2)[0];
    }

    /** Begins the login of a client. */
    public SaslServer begin() {
        return Subject.callAs(
                subject,
                // Without a host name, the JDK takes the principal as it is, and does not look up a name.
                () -> Sasl.createSaslServer(MECHANISM, name(), null, LOGIN_ONLY, KerberosService::authorize));
    }

    /** Lets clients in by the names in their tickets. As in Kafka, another name that they ask for has no effect. */
    private static void authorize(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof AuthorizeCallback client) {
                client.setAuthorized(true);
                client.setAuthorizedID(client.getAuthenticationID());
            }
        }
    }

    /** Returns this node's tickets for a service on other nodes. */
    public KerberosTickets tickets(String service) {
        return new KerberosTickets(principal.getName(), keyTab, service);
    }

    /** Returns the user name for the principal {@code client}. */
    public String user(String client) throws NoShortNameException {
        return names.of(client);
    }

    @Override
    public String toString() {
        return principal.getName();
    }
}
