package io.ottla.broker.cli.connect;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Asks the brokers of a cluster by their ids, and keeps one connection to each. For use by one thread. */
public final class KeptConnections implements BrokerCalls, AutoCloseable {
    private final Connector connector;
    private final Map<Integer, Endpoint> addresses = new HashMap<>();
    private final Map<Integer, BrokerConnection> connections = new HashMap<>();

    public KeptConnections(Connector connector, MetadataResponse cluster) {
        this.connector = connector;
        cluster.brokers().forEach(broker -> addresses.put(broker.nodeId(), new Endpoint(broker.host(), broker.port())));
    }

    @Override
    public <R> R ask(int brokerId, ApiKey api, ApiMessage request, PeerCall.ResponseReader<R> body) throws IOException {
        if (!connections.containsKey(brokerId)) {
            connections.put(brokerId, connect(brokerId));
        }
        try {
            return connections.get(brokerId).ask(api, request, body);
        } catch (IOException e) {
            connections.remove(brokerId).close();
            throw e;
        }
    }

    private BrokerConnection connect(int brokerId) throws IOException {
        Endpoint address = addresses.get(brokerId);
        if (address == null) {
            throw new IOException("broker " + brokerId + " is not running");
        }
        try {
            return connector.connect(address);
        } catch (IOException | LoginException e) {
            throw new IOException(
                    "cannot connect to its advertised address " + address + " (" + e.getMessage() + ")", e);
        }
    }

    @Override
    public void close() {
        connections.values().forEach(BrokerConnection::close);
    }
}
