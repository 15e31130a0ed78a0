package io.ottla.broker.net;

import io.ottla.broker.net.session.Principal;
import io.ottla.broker.refusal.Client;
import io.ottla.storage.budget.Sender;
import java.net.InetSocketAddress;

/**
 * The fixed facts about a connection, and the place for its handlers' state.
 *
 * @param id unique among all connections of this broker since its start
 * @param listenerName the listener that accepted it
 * @param local the address and port on the broker's side, which the client connected to
 * @param remote the client's address and port
 */
public record ConnectionInfo(
        long id, String listenerName, InetSocketAddress local, InetSocketAddress remote, Attachments attachments) {
    /** A new connection. */
    public ConnectionInfo(long id, String listenerName, InetSocketAddress local, InetSocketAddress remote) {
        this(id, listenerName, local, remote, new Attachments());
    }

    /** The client that is charged for a request on this connection. */
    public Sender senderOf(Principal principal, String clientId) {
        return principal.equals(Principal.ANONYMOUS)
                ? Sender.withoutLogin(remote.getAddress().getHostAddress(), clientId)
                : Sender.ofUser(principal.toString());
    }

    /** @param user the principal; empty before a login that the listener demands */
    public Client clientOf(String user, String clientId) {
        ClientSoftware named = attachments.software();
        String software = named.equals(ClientSoftware.UNKNOWN) ? "" : named.name() + " " + named.version();
        return new Client(
                user,
                remote.getAddress().getHostAddress(),
                remote.getPort(),
                listenerName,
                attachments.protocol(),
                clientId,
                software);
    }

    /** The form for log lines: {@code PLAINTEXT 10.0.0.7:50312}. */
    @Override
    public String toString() {
        return listenerName + " " + remote.getAddress().getHostAddress() + ":" + remote.getPort();
    }
}
