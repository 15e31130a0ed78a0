package io.ottla.broker.part;

import io.ottla.broker.metrics.RequestErrors;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.part.machine.Server;
import io.ottla.broker.peer.FetchMemory;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.security.sasl.LoginTrial;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.Controller;
import io.ottla.controller.image.ListenerEndpoint;
import java.net.InetSocketAddress;
import java.util.List;

/** A broker's listeners, and its connections to other nodes. */
public interface BrokerNetwork {
    Server server();

    Shards shards();

    /** This node's own controller. Available from {@link BrokerPart#handlers} on. */
    Controller controller();

    /** Available from {@link BrokerPart#beforeJoin} on. */
    Authorizer authorizer();

    /** Lets an HTTP port try logins at the listener with this name, which has SASL. */
    LoginTrial loginTrial(String name);

    /** The address of the listener with this name, as reached from this machine. */
    InetSocketAddress ownAddress(String name);

    /** The addresses that the broker registers with the controller. */
    List<ListenerEndpoint> endpointsToRegister();

    /** The name, the TLS and the login by which this node connects to other brokers. */
    PeerSettings toBrokers();

    /** Makes connections, which the caller closes. */
    PeerCalls connections(PeerSettings peers);

    /** Connections that may carry many records. They cannot move to another loop, so they are spread from the start. */
    PeerCalls busyConnections(PeerSettings peers);

    /** Connections to other brokers for a part's own requests, whose errors are not shown as those of clients. */
    default PeerCalls ownConnections() {
        return connections(toBrokers().named(RequestErrors.CONSOLE_CLIENT_ID));
    }

    /** The memory for the records that this broker fetches. Called by the thread that starts the node. */
    FetchMemory fetchMemory();
}
