package io.ottla.broker.part.machine;

import io.ottla.broker.net.AddressQuota;
import io.ottla.broker.net.BoundListener;
import io.ottla.broker.net.Crowd;
import io.ottla.broker.net.NetworkProbe;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.net.TrafficSource;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.RequestProbe;
import io.ottla.broker.net.dispatch.RequestQuota;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.broker.refusal.Refusals;
import io.ottla.storage.budget.Sender;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Open listeners with their I/O loops. Used by the threads that start and stop a node. */
public interface Server extends AutoCloseable {
    /** The listeners, in the order of the settings. */
    List<BoundListener> listeners();

    /** One of the I/O loops, for connections to other nodes. It ends with this server. */
    PeerLoop loop();

    /** A different loop for each index, as far as the limit allows. For connections that may keep a core busy. */
    default PeerLoop loop(int index) {
        return loop();
    }

    /** Like {@link #loop(int)}, for replicas that catch up. */
    default PeerLoop catchUpLoop(int index) {
        return loop(index + 1);
    }

    /** Reports connections and requests to these probes. Called before {@link #serve}. */
    void reportTo(NetworkProbe network, RequestProbe requests);

    /** Counts the traffic of each user and client id. Called before {@link #accept}. */
    default TrafficSource countTraffic() {
        return List::of;
    }

    /** Enters the clients that the server refuses into the node's record. Called before {@link #accept}. */
    void recordIn(Refusals refusals);

    /** Sets the handlers of all requests. Called before {@link #accept}. */
    void serve(HandlerTable handlers, Authorizer authorizer, RequestQuota quota);

    /** Limits how often each address may connect. */
    void enforce(AddressQuota quota);

    /** Begins to accept connections. */
    void accept();

    /** While there is a reason, each request closes its connection, so clients turn to others. Called from any thread. */
    void refuseRequests(Optional<String> reason);

    /** Changes the limits on connections. Called from any thread. */
    void limit(ServerSettings.Connections connections);

    /** The connections that hinder others at present. Called from any thread. */
    List<Crowd> crowds();

    /** The sender that holds most of the requests' heap, if requests have lately waited for it. For any thread. */
    Optional<Sender> largestHolder();

    /** Closes the listeners, and waits until the requests in flight are answered. */
    void drain(Duration patience) throws InterruptedException;

    /** Closes all connections and ends the I/O loops. A second call does nothing. */
    @Override
    void close();
}
