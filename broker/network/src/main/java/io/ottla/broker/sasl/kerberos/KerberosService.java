package io.ottla.broker.sasl.kerberos;

import io.ottla.broker.security.kerberos.NoShortNameException;
import java.io.File;
import javax.security.sasl.SaslServer;

/**
 * A listener's service of Kerberos, under the name that the second pre-release gave it.
 *
 * @deprecated use {@link io.ottla.broker.security.kerberos.KerberosService}
 */
@Deprecated
public final class KerberosService {
    private final io.ottla.broker.security.kerberos.KerberosService current;

    public KerberosService(String principal, File keyTab, ShortNames names) {
        this.current = new io.ottla.broker.security.kerberos.KerberosService(principal, keyTab, names.current);
    }

    public static String defaultRealm() {
        return io.ottla.broker.security.kerberos.KerberosService.defaultRealm();
    }

    public io.ottla.broker.security.kerberos.KerberosService current() {
        return current;
    }

    public String name() {
        return current.name();
    }

    public SaslServer begin() {
        return current.begin();
    }

    public KerberosTickets tickets(String service) {
        return new KerberosTickets(current.tickets(service));
    }

    public String user(String client) throws NoShortNameException {
        return current.user(client);
    }
}
