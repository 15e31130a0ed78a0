package io.ottla.broker.security.sasl;

import io.ottla.broker.security.kerberos.KerberosFailure;
import io.ottla.broker.security.kerberos.KerberosTickets;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import javax.security.sasl.SaslException;

/** Logs this node in to one other node by GSSAPI. Each login needs a Kerberos ticket, which {@link #prepare} gets. */
final class GssapiLogin implements ClientLogin {
    private final KerberosTickets tickets;
    private final String host;

    /** The login that {@link #prepare} has begun, until a connection takes it; null otherwise. */
    private final AtomicReference<KerberosTickets.Begun> next = new AtomicReference<>();

    GssapiLogin(KerberosTickets tickets, String host) {
        this.tickets = tickets;
        this.host = host;
    }

    @Override
    public SaslMechanism mechanism() {
        return SaslMechanism.GSSAPI;
    }

    @Override
    public ClientLogin at(String otherHost) {
        return new GssapiLogin(tickets, otherHost);
    }

    @Override
    public void prepare() throws LoginException {
        try {
            next.set(tickets.begin(host));
        } catch (KerberosFailure e) {
            throw new LoginException(e.getMessage());
        }
    }

    @Override
    public SaslClient client(RandomGenerator random) throws LoginException {
        KerberosTickets.Begun begun = next.getAndSet(null);
        if (begun == null) {
            throw new LoginException("this node has no Kerberos ticket for it");
        }
        return new Client(begun);
    }

    @Override
    public String toString() {
        return "GSSAPI as " + tickets;
    }

    /** The client's side of one login. */
    private static final class Client implements SaslClient {
        private final KerberosTickets.Begun begun;
        private boolean isComplete;

        Client(KerberosTickets.Begun begun) {
            this.begun = begun;
        }

        @Override
        public byte[] begin() {
            return begun.ticket();
        }

        @Override
        public boolean isComplete() {
            return isComplete;
        }

        @Override
        public byte[] answer(byte[] message) throws LoginException {
            // The JDK's client is complete as soon as it has made its last message. So if it is complete here, the
            // server has answered that message, and the login ends.
            if (begun.client().isComplete()) {
                isComplete = true;
                return new byte[0];
            }
            try {
                return begun.client().evaluateChallenge(message);
            } catch (SaslException e) {
                throw new LoginException(
                        "it did not prove that it has the key of its service: " + KerberosFailure.reason(e));
            }
        }
    }
}
