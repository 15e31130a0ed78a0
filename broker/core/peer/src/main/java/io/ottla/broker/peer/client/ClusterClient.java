package io.ottla.broker.peer.client;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLSession;

/**
 * A client of the whole cluster. It gets the metadata from the console's own broker, and connects to another broker at
 * the first request to that broker. For use by one thread.
 */
public final class ClusterClient implements BrokerCalls, AutoCloseable {
    public static final int ANSWER_TIMEOUT_MS = 15_000;

    private final Home home;
    private final PeerAddress homeAddress;
    private final KeptConnections connections;
    private final Optional<SpareConnections> spares;

    /**
     * The broker that the console belongs to.
     *
     * @param address where the broker's listener is bound. This machine might not reach the advertised address
     * @param answerBytes counts the bytes that this broker sends to the console. They are not shown as clients' traffic
     * @param tls the encryption of all connections to brokers, if any
     * @param visitor the user of all connections to brokers; empty if the listener names no users
     * @param isLoginRefused set when this broker refuses the login
     */
    public record Home(
            int brokerId,
            InetSocketAddress address,
            LongAdder answerBytes,
            Optional<TlsSockets> tls,
            Optional<Visitor> visitor,
            AtomicBoolean isLoginRefused,
            KnownRights rights) {

        /** A broker at which no user has logged in. */
        public Home(int brokerId, InetSocketAddress address, LongAdder answerBytes, Optional<TlsSockets> tls) {
            this(brokerId, address, answerBytes, tls, Optional.empty(), new AtomicBoolean(), KnownRights.UNKNOWN);
        }

        /** A broker without TLS and logins. */
        public Home(int brokerId, InetSocketAddress address, LongAdder answerBytes) {
            this(brokerId, address, answerBytes, Optional.empty());
        }

        public Home as(Visitor user) {
            return new Home(
                    brokerId, address, answerBytes, tls, Optional.of(user), new AtomicBoolean(), KnownRights.UNKNOWN);
        }

        public Home knowing(KnownRights known) {
            return new Home(brokerId, address, answerBytes, tls, visitor, isLoginRefused, known);
        }

        /** The session that the listener begins for the user. */
        public Session session() {
            return visitor.map(Visitor::session).orElse(Session.ANONYMOUS);
        }

        /**
         * The user's connection as an authorizer sees it: from this broker's address, with the user's certificate. The
         * caller ends the connection's attachments.
         */
        public ConnectionInfo connectionAt(String listener) {
            var connection = new ConnectionInfo(-1, listener, address, address);
            visitor.flatMap(Visitor::certificate)
                    .ifPresent(shown -> connection.attachments().put(SSLSession.class, shown));
            return connection;
        }
    }

    public ClusterClient(Home home) {
        this(home, ANSWER_TIMEOUT_MS);
    }

    /** @param answerTimeoutMs the longest wait for an answer of a broker */
    public ClusterClient(Home home, int answerTimeoutMs) {
        this(home, answerTimeoutMs, Optional.empty());
    }

    /** @param spares has connections of the same user, and gets this client's when it is closed */
    public ClusterClient(Home home, SpareConnections spares) {
        this(home, ANSWER_TIMEOUT_MS, Optional.of(spares));
    }

    private ClusterClient(Home home, int answerTimeoutMs, Optional<SpareConnections> spares) {
        this.home = home;
        this.spares = spares;
        this.homeAddress = new PeerAddress(
                null,
                home.brokerId(),
                home.address().getHostString(),
                home.address().getPort());
        this.connections = new KeptConnections(address -> connect(address, answerTimeoutMs));
    }

    private BrokerConnection connect(PeerAddress address, int answerTimeoutMs) throws IOException {
        Optional<BrokerConnection> spare = spares.isPresent() ? spares.get().take(address) : Optional.empty();
        if (spare.isPresent()) {
            return spare.get();
        }
        return address.equals(homeAddress)
                ? BrokerConnection.toHome(home, answerTimeoutMs)
                : BrokerConnection.toOther(
                        home, new InetSocketAddress(address.host(), address.port()), answerTimeoutMs);
    }

    public Home home() {
        return home;
    }

    @Override
    public KnownRights rights() {
        return home.rights();
    }

    @Override
    public ApiMessage send(int brokerId, Call call) throws IOException {
        return connections.send(addressOf(brokerId), call);
    }

    /** The same calls, but a larger answer ends in a {@link SkippedAnswerException}, and takes no memory. */
    public BrokerCalls skippingAnswersAbove(long bytes) {
        return (brokerId, call) -> connections.sendSkippingAbove(Math.max(0, bytes), addressOf(brokerId), call);
    }

    /** Visits the brokers at once, so that a whole zone of silent ones costs a single timeout. */
    @Override
    public <R> Round<R> visitEach(Collection<Integer> brokerIds, Visit<R> visit) {
        Round<R> round = new Round<>();
        // Brokers that advertise the same address by mistake share a connection.
        Map<PeerAddress, List<Integer>> byAddress = new HashMap<>();
        for (int id : brokerIds) {
            try {
                byAddress
                        .computeIfAbsent(addressOf(id), unused -> new ArrayList<>())
                        .add(id);
            } catch (IOException notRunning) {
                round.failures().put(id, notRunning);
            }
        }
        List<Future<?>> visits = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            byAddress
                    .values()
                    .forEach(ids -> visits.add(threads.submit(() -> ids.forEach(id -> round.add(id, visit)))));
        }
        for (Future<?> ended : visits) {
            if (ended.state() == Future.State.FAILED) {
                throw new IllegalStateException(ended.exceptionNow());
            }
        }
        return round;
    }

    private PeerAddress addressOf(int brokerId) throws IOException {
        return brokerId == ANY || brokerId == home.brokerId() ? homeAddress : connections.addressOf(brokerId);
    }

    @Override
    public void close() {
        spares.ifPresentOrElse(kept -> connections.giveUp(kept::keep), connections::close);
    }
}
