package io.ottla.broker.observe.web.secure;

import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Visitor;
import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * The logins of a console whose connections show the node's certificate. Each check also connects to the node's own
 * listener as the user. If the listener refuses the node, the user so gets the reason instead of empty pages.
 */
public record ConnectingLogins(ListenerLogins logins, ClusterClient.Home home) implements ListenerLogins {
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
    public Visitor check(Proof proof, InetSocketAddress from) throws IOException {
        Visitor visitor = logins.check(proof, from);
        try {
            BrokerConnection.toHome(home.as(visitor), ClusterClient.ANSWER_TIMEOUT_MS)
                    .close();
            return visitor;
        } catch (IOException e) {
            throw new IOException(e.getMessage() + " (the console connects with its node's certificate)", e);
        }
    }
}
