package io.ottla.broker.api.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.net.dispatch.ForwardingResponder;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.Optional;

/**
 * A Produce request in which a broker passes on the records of an HTTP client. A tagged field names the client's user, so
 * that the leader charges that user's quota and state. The field gives no right: the sender has checked the user's ACLs,
 * and the leader checks the sender's. It counts only if the sender has CLUSTER_ACTION.
 */
public final class RelayedProduce {
    private RelayedProduce() {}

    public static RawTaggedField fieldFor(Principal user) {
        return new RawTaggedField(PrivateTags.RELAYED_USER, user.toString().getBytes(UTF_8));
    }

    /** Returns the context with the user in place of the sender; empty if the request is not relayed. */
    static Optional<RequestContext> userOf(RequestContext sender, ProduceRequest request) {
        return request.unknownTaggedFields().stream()
                .filter(field -> field.tag() == PrivateTags.RELAYED_USER)
                .findFirst()
                .filter(_ -> sender.access().sees(Operation.CLUSTER_ACTION))
                .map(field -> new RequestContext(
                        sender.connection(),
                        Principal.parse(new String(field.data(), UTF_8)),
                        sender.apiVersion(),
                        sender.correlationId(),
                        sender.clientId(),
                        sender.requestBytes(),
                        sender.receivedAtMs(),
                        sender.access()));
    }

    /** Leaves the throttling to the sender, since all its users share the connection. */
    record Unthrottled(Responder<ProduceResponse> client) implements ForwardingResponder<ProduceResponse> {
        @Override
        public void send(ProduceResponse response) {
            client.send(response);
        }

        @Override
        public void sendThrottled(ProduceResponse response, int throttleTimeMs) {
            client.send(response);
        }
    }
}
