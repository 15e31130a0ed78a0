package io.ottla.broker.part;

import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.data.follow.RemoteRecords;
import io.ottla.broker.peer.CallsUntilFenced;
import io.ottla.broker.peer.PeerAddress;
import java.util.Optional;

/** A broker's dealings with the other brokers of its cluster. */
public interface Replication {
    /** Empty if no other node can join this one. */
    Optional<OtherBrokers> others();

    /** Where a broker listens for other brokers; empty if that is unknown. */
    default Optional<PeerAddress> addressOf(int brokerId) {
        return others().flatMap(brokers -> brokers.addressOf(brokerId));
    }

    /** New connections to other brokers, which the caller closes. Called before {@link BrokerPart#follow}. */
    CallsUntilFenced callsUntilFenced();

    /** Lets followers skip the records that are stored elsewhere. Called before {@link BrokerPart#beforeJoin}. */
    void skip(RemoteRecords records);
}
