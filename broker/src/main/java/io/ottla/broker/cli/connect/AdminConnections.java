package io.ottla.broker.cli.connect;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.control.balance.AdminCalls;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Keeps one connection to each broker, and stays with the broker that answers. For use by one thread. */
public final class AdminConnections implements AdminCalls, AutoCloseable {
    private final Connector connector;
    /** The oldest is first. */
    private final Map<Endpoint, BrokerConnection> open = new LinkedHashMap<>();

    public AdminConnections(Connector connector) {
        this.connector = connector;
    }

    @Override
    public <R> R ask(List<PeerAddress> anyOf, PeerCall<R> call) throws IOException {
        List<Endpoint> addresses = anyOf.stream()
                .map(each -> new Endpoint(each.host(), each.port()))
                .distinct()
                .toList();
        for (Endpoint address :
                open.keySet().stream().filter(addresses::contains).toList()) {
            try {
                return send(open.get(address), call);
            } catch (IOException | MalformedMessage broken) {
                // The broker may just have closed an idle connection. A new one tells the lasting problem, if any.
                open.remove(address).close();
            }
        }
        return connector.firstOf(addresses, address -> {
            open.put(address, connector.connect(address));
            try {
                return send(open.get(address), call);
            } catch (IOException | MalformedMessage broken) {
                open.remove(address).close();
                throw broken;
            }
        });
    }

    private static <R> R send(BrokerConnection broker, PeerCall<R> call) throws IOException {
        int version =
                Math.min(call.versions().highest(), broker.offered(call.api()).highest());
        return broker.ask(call.api(), call.body().apply(version), call.reader());
    }

    @Override
    public void close() {
        open.values().forEach(BrokerConnection::close);
    }

    @Override
    public String adviceOnRights() {
        return "name an administrator in --command-config";
    }
}
