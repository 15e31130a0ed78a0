package io.ottla.broker.sasl.kerberos;

import io.ottla.broker.security.kerberos.KerberosFailure;
import javax.security.sasl.SaslClient;

/**
 * The tickets of this node for other nodes, under the name that the second pre-release gave them.
 *
 * @deprecated use {@link io.ottla.broker.security.kerberos.KerberosTickets}
 */
@Deprecated
public final class KerberosTickets {
    private final io.ottla.broker.security.kerberos.KerberosTickets current;

    public record Begun(SaslClient client, byte[] ticket) {}

    KerberosTickets(io.ottla.broker.security.kerberos.KerberosTickets current) {
        this.current = current;
    }

    public Begun begin(String host) throws KerberosFailure {
        var begun = current.begin(host);
        return new Begun(begun.client(), begun.ticket());
    }
}
