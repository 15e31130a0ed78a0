package io.ottla.broker.peer.client;

import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.net.InetSocketAddress;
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
    private final PeerAddress homeAddress;
    private final KeptConnections connections;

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
        this.homeAddress = new PeerAddress(
                null,
                home.brokerId(),
                home.address().getHostString(),
                home.address().getPort());
        this.connections = new KeptConnections(address -> address.equals(homeAddress)
                ? BrokerConnection.toHome(home, answerTimeoutMs)
                : BrokerConnection.toOther(
                        home, new InetSocketAddress(address.host(), address.port()), answerTimeoutMs));
    }

    public Home home() {
        return home;
    }

    @Override
    public ApiMessage send(int brokerId, Call call) throws IOException {
        return connections.send(addressOf(brokerId), call);
    }

    /** The same calls, but a larger answer ends in a {@link SkippedAnswerException}, and takes no memory. */
    public BrokerCalls skippingAnswersAbove(long bytes) {
        return (brokerId, call) -> connections.sendSkippingAbove(Math.max(0, bytes), addressOf(brokerId), call);
    }

    private PeerAddress addressOf(int brokerId) throws IOException {
        return brokerId == ANY || brokerId == home.brokerId() ? homeAddress : connections.addressOf(brokerId);
    }

    @Override
    public void close() {
        connections.close();
    }
}
