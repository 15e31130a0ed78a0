package io.ottla.broker.status.watch;

import io.ottla.broker.part.Broker;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.OwnCalls;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.NodeClient;
import io.ottla.broker.peer.client.OpenBroker;
import io.ottla.broker.status.survey.Entry;
import io.ottla.broker.status.survey.Survey;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;

/**
 * Lets a survey reach the brokers in the name of this node. This broker is asked inside the process, since a single node
 * may have no login for itself, or may not reach its advertised address. Connections to others are kept for the next
 * survey. Thread-safe.
 */
final class NodeDialer implements AutoCloseable {
    /** Longer than that of the command, since a busy broker also delays its own survey. */
    private static final int ANSWER_TIMEOUT_MS = 2 * Survey.ANSWER_TIMEOUT_MS;

    /** Timers and clocks round differently. */
    private static final int SLACK_MS = 100;

    /** Stands for this broker until it has told its address. */
    private static final PeerAddress HERE = new PeerAddress("localhost", 0);

    private final Node node;
    private final Broker broker;

    /** Responses keep their order on a connection. So each task of a survey borrows its own. */
    private final ConcurrentMap<Integer, Queue<PeerCalls>> idle = new ConcurrentHashMap<>();

    private volatile boolean isClosed;

    NodeDialer(Node node, Broker broker) {
        this.node = node;
        this.broker = broker;
    }

    /** This broker, as the beginning of a survey. */
    Entry entry() throws IOException {
        try (Line own = new Line(node.id())) {
            Entry asked = Entry.ask(HERE, own);
            PeerAddress address = asked.members().stream()
                    .filter(member -> member.id() == node.id())
                    .map(Entry.Member::address)
                    .findFirst()
                    .orElse(HERE);
            return new Entry(address, asked.clusterId(), asked.members());
        }
    }

    OpenBroker connect(Entry entry, PeerAddress address) {
        return new Line(entry.members().stream()
                .filter(member -> member.address().isAt(address) && !address.isAt(entry.address()))
                .map(Entry.Member::id)
                .findFirst()
                .orElse(node.id()));
    }

    @Override
    public void close() {
        isClosed = true;
        idle.values().forEach(kept -> kept.forEach(PeerCalls::close));
    }

    private final class Line implements OpenBroker {
        private final int id;
        private int timeoutMs = ANSWER_TIMEOUT_MS;

        /** Null until a request needs the network. */
        private PeerCalls peers;

        Line(int id) {
            this.id = id;
        }

        @Override
        public ApiMessage send(int anyId, Call call) throws IOException {
            long endMs = node.machine().steadyMs() + timeoutMs;
            try {
                return callsFor(call.api()).send(id, call);
            } catch (IOException e) {
                // A survey tells a busy broker, or one that waits for a controller, by this type.
                throw node.machine().steadyMs() >= endMs - SLACK_MS ? new SocketTimeoutException(e.getMessage()) : e;
            }
        }

        private BrokerCalls callsFor(ApiKey api) {
            if (id == node.id() && !isForAnotherController(api)) {
                return new OwnCalls(node, broker.handlers(), timeoutMs, node.threads());
            }
            if (peers == null) {
                peers = Objects.requireNonNullElseGet(kept().poll(), broker.network()::ownConnections);
            }
            return new NodeClient(peers, broker.replication()::addressOf, timeoutMs);
        }

        /** A call inside the process has no user whom another node would accept. */
        private boolean isForAnotherController(ApiKey api) {
            return (api == ApiKey.DESCRIBE_QUORUM || api == ApiKey.LIST_PARTITION_REASSIGNMENTS)
                    && broker.replication().others().isPresent()
                    && !broker.network().controller().quorum().isFromLeader();
        }

        private Queue<PeerCalls> kept() {
            return idle.computeIfAbsent(id, _ -> new ConcurrentLinkedQueue<>());
        }

        /** The connections check a broker's identity themselves, so the survey need not do so by ApiVersions. */
        @Override
        public VersionRange offered(ApiKey api) {
            return api == ApiKey.API_VERSIONS ? VersionRange.EMPTY : api.versions();
        }

        @Override
        public Optional<X509Certificate> certificate() {
            return Optional.empty();
        }

        @Override
        public void waitAtLeast(int answerTimeoutMs) {
            timeoutMs = Math.max(timeoutMs, answerTimeoutMs);
        }

        @Override
        public void close() {
            if (peers != null) {
                kept().add(peers);
                if (isClosed) {
                    peers.close();
                }
            }
        }
    }
}
