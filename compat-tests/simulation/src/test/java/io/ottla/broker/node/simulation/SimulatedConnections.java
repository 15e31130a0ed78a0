package io.ottla.broker.node.simulation;

import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.Refusal;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Connections of a simulated node to the other nodes. Calls may overtake each other, as after a reconnect. */
final class SimulatedConnections implements PeerCalls {
    private static final Refusal CLOSED_PORT = new Refusal(Refusal.Cause.UNREACHABLE, "connection refused", 50);

    /** {@code CallsWithDeadline} ends a lost call up to this long after its timeout. */
    private static final long LOST_CALL_LATE_MS = 3_000;

    final String clientId;
    private final SimulatedLoop loop;
    private final SimulatedCluster cluster;
    private final int address;
    private final SimulatedNetwork network;
    private final List<Pending<?>> open = new ArrayList<>();

    private boolean isClosed;
    private boolean wasAnyStuck;

    /** @param address the loop's address in the network of {@code cluster}, whose nodes it calls */
    SimulatedConnections(SimulatedLoop loop, SimulatedCluster cluster, int address, String clientId) {
        this.clientId = clientId;
        this.loop = loop;
        this.cluster = cluster;
        this.address = address;
        this.network = cluster.network();
    }

    @Override
    public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
        loop.execute(() -> {
            if (isClosed) {
                then.accept(new Outcome.Closed<>());
            } else if (!loop.process().host.fileLimit.failsCall(then, () -> noteLost(call))) {
                new Pending<>(node, call, then).send();
            }
        });
    }

    /** A transaction's batches keep their memory until the node gives up the question to their coordinator. */
    private void noteLost(PeerCall<?> call) {
        if (call.api() == ApiKey.ADD_PARTITIONS_TO_TXN) {
            cluster.log().trace("node " + loop.process().id + " loses its question about a transaction");
            loop.process().holdUpFor(call.timeoutMs() + LOST_CALL_LATE_MS);
        }
    }

    @Override
    public void lookAgain(PeerAddress node) {
        // No address changes here.
    }

    @Override
    public void close() {
        isClosed = true;
        List.copyOf(open).forEach(pending -> pending.end(new Outcome.Closed<>()));
    }

    /** A call, until its first outcome. */
    private final class Pending<R> {
        private final PeerAddress node;
        private final SimulatedPort port;
        private final PeerCall<R> call;
        private final int version;
        private final Consumer<Outcome<R>> then;
        private SentRequest request;
        private boolean isStuck;

        Pending(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            this.node = node;
            this.port = cluster.portAt(node);
            this.call = call;
            this.version = call.versions().highest();
            this.then = then;
        }

        void send() {
            open.add(this);
            request = new SentRequest(
                    SimulatedConnections.this,
                    call.api(),
                    version,
                    call.body().apply(version),
                    this::answer,
                    () -> back(this::broken));
            Optional<SimulatedListener> connected = port.accepting();
            network.later(call.timeoutMs(), () -> end(new Outcome.TimedOut<>()));
            if (network.swallows(call.api())) {
                return;
            }
            Runnable arrival = () -> port.connect(listener -> {
                if (listener.isEmpty()) {
                    back(() -> end(new Outcome.Refused<>(CLOSED_PORT)));
                } else if (listener.equals(connected) || isAwaited()) {
                    // Only over a connection that was open can a request arrive after its sender has given up.
                    listener.get().receive(request);
                }
            });
            unlessStuck(
                    network.isTooLarge(
                            address, port.address, () -> request.body().size(version)),
                    () -> network.request(address, port.address, arrival, this::broken));
        }

        /** A message that is too large holds up all later ones of its connection, until its call ends. */
        private void unlessStuck(boolean isTooLarge, Runnable sending) {
            isStuck = isTooLarge;
            wasAnyStuck |= isStuck;
            if (wasAnyStuck && open.stream().anyMatch(other -> other.isStuck && other.node.equals(node))) {
                network.hold(sending, this::broken);
            } else if (!isTooLarge) {
                sending.run();
            }
        }

        private boolean isAwaited() {
            return open.contains(this) && !loop.process().hasEnded();
        }

        private void back(Runnable delivery) {
            network.send(port.address, address, delivery, this::broken);
        }

        private void answer(ApiMessage response) {
            if (response instanceof FetchResponse fetch && cluster.plan().passesForKafka(port.address)) {
                fetch.unknownTaggedFields(fetch.unknownTaggedFields().stream()
                        .filter(field -> field.tag() != PrivateTags.CHECKSUM)
                        .toList());
                fetch.responses()
                        .forEach(topic -> topic.partitions()
                                .forEach(data -> data.unknownTaggedFields(data.unknownTaggedFields().stream()
                                        .filter(field -> field.tag() != PrivateTags.COMPACTION
                                                && field.tag() != PrivateTags.LEADING_GAP
                                                && field.tag() != PrivateTags.ARRIVALS)
                                        .toList())));
            }
            ByteBuffer bytes = ByteBuffer.allocate(response.size(version));
            response.write(new WireWriter(bytes), version);
            if (call.api() == ApiKey.FETCH && port.address > 0) {
                network.countFetched(address, bytes.capacity());
            }
            Runnable arrival = () -> {
                if (isAwaited()) {
                    ByteBuffer arrived = cluster.flips().pass(request, traffic(), address, bytes.flip());
                    R read = call.reader().read(new WireReader(arrived), version);
                    // Another response may reuse the memory. A test fails if a log still needs these records.
                    end(new Outcome.Answered<>(read, version, () -> overwrite(arrived)));
                }
            };
            unlessStuck(network.isTooLarge(port.address, address, bytes::capacity), () -> back(arrival));
        }

        private static void overwrite(ByteBuffer bytes) {
            Arrays.fill(bytes.array(), bytes.arrayOffset(), bytes.arrayOffset() + bytes.capacity(), (byte) -1);
        }

        private BitFlip.Traffic traffic() {
            if (clientId.equals(SourceCluster.CLIENT_ID)) {
                return BitFlip.Traffic.MIRROR;
            }
            return port.address < 0 ? BitFlip.Traffic.RAFT : BitFlip.Traffic.REPLICATION;
        }

        private void broken() {
            end(new Outcome.Disconnected<>("the connection broke"));
        }

        void end(Outcome<R> outcome) {
            if (open.remove(this)) {
                loop.arrive(() -> then.accept(outcome));
            }
        }
    }
}
