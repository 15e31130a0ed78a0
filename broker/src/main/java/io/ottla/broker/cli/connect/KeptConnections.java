package io.ottla.broker.cli.connect;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.control.balance.AdminCalls;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps one connection to each broker, and stays with the broker that answers. For use by one thread. */
public final class KeptConnections implements AdminCalls, AutoCloseable {
    private final Connector connector;
    /** The oldest is first. */
    private final Map<Endpoint, BrokerConnection> open = new LinkedHashMap<>();
    /** The addresses that {@link #askAny} has waited for in vain. */
    private final Set<Endpoint> hung = new HashSet<>();

    public KeptConnections(Connector connector) {
        this.connector = connector;
    }

    @Override
    public <R> R ask(List<PeerAddress> anyOf, PeerCall<R> call) throws IOException {
        List<Endpoint> given = anyOf.stream()
                .map(each -> new Endpoint(each.host(), each.port()))
                .toList();
        List<Endpoint> addresses = Stream.concat(open.keySet().stream().filter(given::contains), given.stream())
                .distinct()
                .toList();
        return connector.firstOf(
                addresses,
                address -> askAt(address, broker -> {
                    int version = Math.min(
                            call.versions().highest(),
                            broker.offered(call.api()).highest());
                    return broker.ask(call.api(), call.body().apply(version), call.reader());
                }));
    }

    /** Like {@link Connector#askAny}, but keeps the connection. */
    public <R> R askAny(List<Endpoint> addresses, Connector.Question<R> question) throws IOException {
        return connector.firstOf(addresses, address -> {
            try {
                return askAt(address, question);
            } catch (SocketTimeoutException e) {
                hung.add(address);
                throw e;
            }
        });
    }

    /** Asks the brokers of a cluster by their ids. One that has hung in {@link #askAny} fails at once. */
    public BrokerCalls toBrokersOf(MetadataResponse cluster) {
        return new BrokerCalls() {
            @Override
            public <R> R ask(int brokerId, ApiKey api, ApiMessage request, PeerCall.ResponseReader<R> body)
                    throws IOException {
                Endpoint address = cluster.brokers().stream()
                        .filter(broker -> broker.nodeId() == brokerId)
                        .map(broker -> new Endpoint(broker.host(), broker.port()))
                        .findAny()
                        .orElseThrow(() -> new IOException("broker " + brokerId + " is not running"));
                if (hung.contains(address)) {
                    throw new IOException("no answer at its advertised address " + address);
                }
                try {
                    return askAt(address, broker -> broker.ask(api, request, body));
                } catch (IOException | LoginException e) {
                    throw new IOException(
                            "no answer at its advertised address " + address + " (" + e.getMessage() + ")", e);
                }
            }
        };
    }

    private <R> R askAt(Endpoint address, Connector.Question<R> question) throws IOException, LoginException {
        boolean isKept = open.containsKey(address);
        if (!isKept) {
            open.put(address, connector.connect(address));
        }
        try {
            return question.ask(open.get(address));
        } catch (IOException | MalformedMessage broken) {
            open.remove(address).close();
            // A broker may close an idle connection. One that hangs would only cost the timeout again.
            if (isKept && !(broken instanceof SocketTimeoutException)) {
                return askAt(address, question);
            }
            throw broken;
        }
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
