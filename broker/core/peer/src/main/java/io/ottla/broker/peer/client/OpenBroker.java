package io.ottla.broker.peer.client;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** A way to one broker, which gets each request, whatever the id. For use by one thread. */
public interface OpenBroker extends BrokerCalls, AutoCloseable {
    /** Opens a way to the broker at an address. */
    interface Dialer {
        OpenBroker connect(PeerAddress address) throws IOException;
    }

    /** The versions of an API that the broker is known to have. */
    VersionRange offered(ApiKey api);

    /** The certificate that the broker has shown, if any. */
    Optional<X509Certificate> certificate();

    /** Lengthens the wait for each further answer. */
    void waitAtLeast(int answerTimeoutMs) throws IOException;

    @Override
    void close();
}
