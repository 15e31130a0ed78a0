package io.ottla.broker.net.dispatch;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.refusal.Client;
import io.ottla.broker.refusal.Refusal;
import io.ottla.storage.budget.Sender;
import java.net.InetAddress;

/**
 * The facts about a request besides its body. Immutable, so it may be passed to other threads.
 *
 * @param connection the connection that it arrived on
 * @param principal the identity of the client
 * @param apiVersion the version of the request and of its response
 * @param correlationId the client's number for the request
 * @param clientId the name that the client gives itself; empty when it gives none
 * @param requestBytes the size of the request, without the four bytes of the frame's size
 * @param receivedAtMs when the last byte was read, in milliseconds since the epoch
 * @param access the client's rights
 */
public record RequestContext(
        ConnectionInfo connection,
        Principal principal,
        short apiVersion,
        int correlationId,
        String clientId,
        int requestBytes,
        long receivedAtMs,
        Access access)
        implements Sender.Source {

    /** The client that this request is charged to. */
    @Override
    public Sender sender() {
        return connection.senderOf(principal, clientId);
    }

    /** The client's host as groups name it. As in Kafka, that is a slash and the address, without a host name. */
    public String memberHost() {
        InetAddress address = connection.remote().getAddress();
        return address == null ? connection.remote().getHostString() : "/" + address.getHostAddress();
    }

    public Client client() {
        return connection.clientOf(principal.toString(), clientId);
    }

    /** Enters this request's client into the node's record of refusals. */
    public void refuse(Refusal refusal) {
        connection.attachments().refusals().ifPresent(record -> record.add(client(), refusal));
    }
}
