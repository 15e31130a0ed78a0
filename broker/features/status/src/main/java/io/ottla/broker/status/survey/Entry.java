package io.ottla.broker.status.survey;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.MissingApiException;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.OpenBroker;
import io.ottla.broker.peer.client.Reply;
import io.ottla.wire.api.ApiKey;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The broker at which a survey begins, and the brokers that it knows.
 *
 * @param members by rising id
 */
public record Entry(PeerAddress address, String clusterId, List<Member> members) {
    public record Member(int id, PeerAddress address, boolean isFenced, Optional<String> rack) {}

    public static Entry ask(PeerAddress address, OpenBroker broker) throws IOException {
        if (broker.offered(ApiKey.METADATA).isEmpty()) {
            throw new MissingApiException("this is a controller's port, and the command needs a broker's");
        }
        var registered = Nodes.registered(broker, false).orThrow(Reply::reason);
        return new Entry(
                address,
                registered.clusterId(),
                registered.brokers().stream()
                        .map(one -> new Member(
                                one.brokerId(),
                                new PeerAddress(one.host(), one.port()),
                                one.isFenced(),
                                Optional.ofNullable(one.rack())))
                        .sorted(Comparator.comparingInt(Member::id))
                        .toList());
    }
}
