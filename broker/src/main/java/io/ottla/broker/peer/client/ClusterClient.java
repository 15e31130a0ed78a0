package io.ottla.broker.peer.client;

import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/**
 * A client of the whole cluster. It gets the metadata from the console's own broker, and connects to another broker at
 * the first request to that broker. For use by one thread.
 */
public final class ClusterClient implements BrokerCalls, AutoCloseable {
    public static final int ANSWER_TIMEOUT_MS = 15_000;

    private final Home home;
    private final int answerTimeoutMs;
    private final Map<Integer, BrokerConnection> connections = new HashMap<>();
    private MetadataResponse metadata = new MetadataResponse();

    /**
     * The broker that the console belongs to.
     *
     * @param address where the broker's listener is bound. This machine might not reach the advertised address
     * @param answerBytes counts the bytes that this broker sends to the console. They are not shown as clients' traffic
     * @param tls the encryption of all connections to brokers, if any
     * @param login the login on all connections to brokers, if they need one
     * @param isLoginRefused set when this broker refuses the login
     */
    public record Home(
            int brokerId,
            InetSocketAddress address,
            LongAdder answerBytes,
            Optional<TlsSockets> tls,
            Optional<ClientLogin> login,
            AtomicBoolean isLoginRefused) {

        /** A broker at which no user has logged in. */
        public Home(int brokerId, InetSocketAddress address, LongAdder answerBytes, Optional<TlsSockets> tls) {
            this(brokerId, address, answerBytes, tls, Optional.empty(), new AtomicBoolean());
        }

        /** A broker without TLS and logins. */
        public Home(int brokerId, InetSocketAddress address, LongAdder answerBytes) {
            this(brokerId, address, answerBytes, Optional.empty());
        }

        public Home as(ClientLogin user) {
            return new Home(brokerId, address, answerBytes, tls, Optional.of(user), new AtomicBoolean());
        }
    }

    public ClusterClient(Home home) {
        this(home, ANSWER_TIMEOUT_MS);
    }

    /** @param answerTimeoutMs the longest wait for an answer of a broker */
    public ClusterClient(Home home, int answerTimeoutMs) {
        this.home = home;
        this.answerTimeoutMs = answerTimeoutMs;
    }

    public Home home() {
        return home;
    }

    /** Asks for all brokers, and for all topics. */
    public MetadataResponse learnAll() throws IOException {
        return learn(new MetadataRequest().topics(null));
    }

    /** Asks for all brokers, and for no topic. */
    public void learnBrokers() throws IOException {
        learn(new MetadataRequest().topics(List.of()));
    }

    /** Asks for all brokers and one topic, without creating it. The result may have an error code. */
    public MetadataResponse.MetadataResponseTopic learn(String topic) throws IOException {
        MetadataRequest request =
                new MetadataRequest().topics(List.of(new MetadataRequest.MetadataRequestTopic().name(topic)));
        return learn(request).topics().getFirst();
    }

    private MetadataResponse learn(MetadataRequest request) throws IOException {
        metadata = ask(home.brokerId(), ApiKey.METADATA, request.allowAutoTopicCreation(false), MetadataResponse::read);
        return metadata;
    }

    /**
     * Asks a broker. The request must not change anything, because it may be sent twice. This happens when an old
     * connection has broken.
     *
     * @throws IOException when the broker cannot be reached or does not answer
     */
    @Override
    public <R> R ask(int brokerId, ApiKey api, ApiMessage request, PeerCall.ResponseReader<R> body) throws IOException {
        boolean mayHaveBroken = connections.containsKey(brokerId);
        try {
            return askOnce(brokerId, api, request, body);
        } catch (IOException e) {
            // A broker that hangs would only cost the timeout again.
            if (!mayHaveBroken || e instanceof SocketTimeoutException) {
                throw e;
            }
            return askOnce(brokerId, api, request, body);
        }
    }

    /** Sends a request that may change something. After an exception, the change may have happened or not. */
    public <R> R askOnce(int brokerId, ApiKey api, ApiMessage request, PeerCall.ResponseReader<R> body)
            throws IOException {
        BrokerConnection connection = connections.get(brokerId);
        if (connection == null) {
            connection = brokerId == home.brokerId()
                    ? BrokerConnection.toHome(home, answerTimeoutMs)
                    : BrokerConnection.toOther(home, addressOf(brokerId), answerTimeoutMs);
            connections.put(brokerId, connection);
        }
        try {
            return connection.ask(api, request, body);
        } catch (IOException e) {
            connections.remove(brokerId);
            connection.close();
            throw e;
        }
    }

    private InetSocketAddress addressOf(int brokerId) throws IOException {
        for (MetadataResponse.MetadataResponseBroker broker : metadata.brokers()) {
            if (broker.nodeId() == brokerId) {
                return new InetSocketAddress(broker.host(), broker.port());
            }
        }
        throw new IOException("broker " + brokerId + " is not running");
    }

    @Override
    public void close() {
        connections.values().forEach(BrokerConnection::close);
        connections.clear();
    }
}
