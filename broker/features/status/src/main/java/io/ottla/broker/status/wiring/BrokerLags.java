package io.ottla.broker.status.wiring;

import io.ottla.broker.part.Broker;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.client.NodeClient;
import io.ottla.broker.status.lag.GroupLags;

/** Makes readers of the lags of the groups that a broker coordinates. */
public final class BrokerLags {
    private BrokerLags() {}

    /** @param peers connections for this reader alone, since old batches are slow to read */
    public static GroupLags of(Broker broker, PeerCalls peers) {
        var brokers = new NodeClient(peers, broker.replication()::addressOf, GroupLags.ANSWER_TIMEOUT_MS);
        return new GroupLags(broker.groups(), broker::shareStates, broker.partitions(), brokers);
    }
}
