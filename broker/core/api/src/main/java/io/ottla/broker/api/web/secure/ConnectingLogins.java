package io.ottla.broker.api.web.secure;

import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Visitor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * The logins of a console with TLS. If a user's connections show the node's certificate, each check also connects to the
 * node's own listener as the user. If the listener refuses the node, the user so gets the reason instead of empty pages.
 *
 * @param hasBuilder whether the listener has a principal builder
 */
public record ConnectingLogins(ListenerLogins logins, ClusterClient.Home home, boolean hasBuilder)
        implements ListenerLogins {
    @Override
    public boolean takesPasswords() {
        return logins.takesPasswords();
    }

    @Override
    public boolean takesTokens() {
        return logins.takesTokens();
    }

    @Override
    public boolean takesCertificates() {
        return logins.takesCertificates();
    }

    @Override
    public boolean admitsAnonymous() {
        return logins.admitsAnonymous();
    }

    @Override
    public List<?> storedFor(Proof proof) {
        return logins.storedFor(proof);
    }

    @Override
    public Visitor check(Proof proof, InetSocketAddress from) throws IOException {
        Visitor visitor = logins.check(proof, from);
        if (!visitor.needsNodeCertificate()) {
            return visitor;
        }
        if (hasBuilder && visitor.login().isPresent()) {
            // The start refuses such settings, but ssl.client.auth can change later.
            throw new IOException("the console cannot use a listener with SASL, ssl.client.auth=required and a"
                    + " principal builder, since the builder would see the node's certificate for each user");
        }
        try {
            BrokerConnection.toHome(home.as(visitor), ClusterClient.ANSWER_TIMEOUT_MS)
                    .close();
            return visitor;
        } catch (IOException e) {
            throw new IOException(e.getMessage() + " (the console connects with its node's certificate)", e);
        }
    }
}
