package io.ottla.broker.cli.connect;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.KeptConnections;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The client of a command. Where any broker will do, it stays with the one that answers. For use by one thread. */
public final class CommandClient implements BrokerCalls, AutoCloseable {
    private final Connector connector;
    private final KeptConnections connections;
    /** The bootstrap servers, and each broker that the cluster has listed. */
    private final Set<PeerAddress> known;
    /** The addresses that {@link #send} has waited for in vain. */
    private final Set<PeerAddress> hung = new HashSet<>();

    public CommandClient(Connector connector, List<PeerAddress> bootstrapServers) {
        this.connector = connector;
        this.connections = new KeptConnections(connector::connect);
        this.known = new LinkedHashSet<>(bootstrapServers);
    }

    /** The message of an exception is for the user. */
    @Override
    public ApiMessage send(int brokerId, Call call) throws IOException {
        List<PeerAddress> anyOf = brokerId == ANY
                ? Stream.concat(connections.connected().stream(), known.stream())
                        .distinct()
                        .toList()
                : List.of(connections.addressOf(brokerId));
        if (!call.mayRepeat()) {
            anyOf = List.of(connector.firstOf(anyOf, this::reach));
        }
        return connector.firstOf(anyOf, address -> sendTo(address, call));
    }

    /** Asks a harmless question first. A kept connection may have ended, and a change gets only one attempt. */
    private PeerAddress reach(PeerAddress address) throws IOException {
        Nodes.versions((brokerId, question) -> sendTo(address, question));
        return address;
    }

    private ApiMessage sendTo(PeerAddress address, Call call) throws IOException {
        try {
            ApiMessage answer = connections.send(address, call);
            known.addAll(connections.running());
            return answer;
        } catch (SocketTimeoutException e) {
            hung.add(address);
            throw e;
        }
    }

    /** Asks brokers by their ids, for a command that goes on without some. One that has hung before fails at once. */
    public BrokerCalls impatient() {
        return (brokerId, call) -> {
            PeerAddress address = connections.addressOf(brokerId);
            String problem = "no response at its advertised address " + address;
            if (hung.contains(address)) {
                throw new IOException(problem);
            }
            try {
                return connections.send(address, call);
            } catch (IOException e) {
                throw new IOException(problem + " (" + e.getMessage() + ")", e);
            }
        };
    }

    @Override
    public void close() {
        connections.close();
    }
}
