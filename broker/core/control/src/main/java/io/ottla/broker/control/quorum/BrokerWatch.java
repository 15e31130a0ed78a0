package io.ottla.broker.control.quorum;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PortWatches;
import io.ottla.broker.peer.WatchedPort;
import io.ottla.controller.ActiveController;
import io.ottla.controller.CommandReply;
import io.ottla.controller.ImageListener;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Doubt;
import io.ottla.controller.decide.DoubtBroker;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.NodesImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the controller to relieve a broker as soon as its port has closed, so that others lead its partitions. Otherwise
 * the controller would wait until the broker's session ends ({@code broker.session.timeout.ms}).
 *
 * <p>The watched port is that of the listener between brokers. Other listeners may lie behind proxies, whose ports say
 * nothing about the broker. If that listener is unknown, all are watched, and each that was reached has to close.
 *
 * <p>Each controller watches all brokers, also while it is not active. If the active controller and a broker end
 * together, the next active controller already knows that the broker has ended. Until then, it keeps its report up to
 * date:
 *
 * <pre>
 *   the port is still closed                                      ─► PORT_CLOSED
 *   the port is open again                                        ─► PORT_REOPENED
 *   another controller has kept the broker for a whole session    ─► nothing
 * </pre>
 *
 * <p>Owned by the event loop of {@link PortWatches}.
 */
public final class BrokerWatch implements ImageListener, AutoCloseable {
    private static final int RETRY_MS = 50;

    private static final Logger LOG = LoggerFactory.getLogger(BrokerWatch.class);

    private final PortWatches ports;
    private final int nodeId;
    private final ActiveController controller;
    private final String listener;
    private final long sessionMs;
    private final LongSupplier steadyMs;
    private final Map<Integer, Watched> watched = new HashMap<>();
    private boolean isClosed;

    /** The nodes in the last image; used on the controller's thread only. */
    private NodesImage seen;

    /** Written on the controller's thread. */
    private volatile Activity activity = new Activity(Integer.MIN_VALUE, 0, 0);

    /** The times at which the first and the latest image of an active controller have arrived. */
    private record Activity(int epoch, long fromMs, long untilMs) {}

    /**
     * @param nodeId this node, which needs no watch
     * @param controller this node's own controller
     * @param listener the name of the listener between brokers; empty if this node does not know it
     * @param steadyMs a clock that never jumps
     */
    public BrokerWatch(
            PortWatches ports,
            int nodeId,
            ActiveController controller,
            String listener,
            long sessionMs,
            LongSupplier steadyMs) {
        this.ports = ports;
        this.nodeId = nodeId;
        this.controller = controller;
        this.listener = listener;
        this.sessionMs = sessionMs;
        this.steadyMs = steadyMs;
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        long nowMs = steadyMs.getAsLong();
        int epoch = after.applied().epoch();
        Activity known = activity;
        activity = new Activity(epoch, epoch == known.epoch() ? known.fromMs() : nowMs, nowMs);
        if (after.nodes() != seen) {
            seen = after.nodes();
            ports.onLoop(() -> follow(after.nodes()));
        }
    }

    private void follow(NodesImage nodes) {
        for (Watched known : List.copyOf(watched.values())) {
            BrokerRegistration broker = nodes.broker(known.id);
            if (broker == null || broker.fenced() || broker.epoch() != known.epoch) {
                watched.remove(known.id).close();
            }
        }
        for (BrokerRegistration broker : nodes.allBrokers()) {
            if (!isClosed && !broker.fenced() && broker.id() != nodeId && !watched.containsKey(broker.id())) {
                watched.put(broker.id(), new Watched(broker));
            }
        }
    }

    @Override
    public void close() {
        ports.onLoop(() -> {
            isClosed = true;
            watched.values().forEach(Watched::close);
            watched.clear();
        });
    }

    /** The ports of one registration of a broker, and the report about them. */
    private final class Watched implements CommandReply<Boolean> {
        private final int id;
        private final long epoch;
        private final List<WatchedPort> watches = new ArrayList<>();
        private long closedMs;
        private boolean isReporting;

        Watched(BrokerRegistration broker) {
            this.id = broker.id();
            this.epoch = broker.epoch();
            ListenerEndpoint between = broker.listeners().get(listener);
            Collection<ListenerEndpoint> chosen =
                    between == null ? broker.listeners().values() : List.of(between);
            for (ListenerEndpoint endpoint : chosen) {
                PeerAddress address = new PeerAddress(endpoint.host(), endpoint.port());
                watches.add(ports.open(address, state -> changed(address, state)));
            }
        }

        private void changed(PeerAddress address, WatchedPort.State state) {
            if (state == WatchedPort.State.CLOSED && hasEnded()) {
                LOG.info("Broker {} has ended: nothing listens at {} any more", id, address);
                closedMs = steadyMs.getAsLong();
                if (!isReporting) {
                    report();
                }
            }
        }

        private boolean hasEnded() {
            boolean hasClosed = false;
            for (WatchedPort watch : watches) {
                if (watch.state() == WatchedPort.State.OPEN) {
                    return false;
                }
                hasClosed |= watch.state() == WatchedPort.State.CLOSED;
            }
            return hasClosed;
        }

        private void report() {
            Activity active = activity;
            boolean hasSentHeartbeats = active.untilMs() - Math.max(active.fromMs(), closedMs) > sessionMs;
            isReporting = watched.get(id) == this && !hasSentHeartbeats;
            if (isReporting) {
                controller.submit(
                        new DoubtBroker(id, epoch, hasEnded() ? Doubt.PORT_CLOSED : Doubt.PORT_REOPENED), this);
            }
        }

        @Override
        public void done(Boolean hadEffect) {
            ports.onLoop(() -> isReporting = false);
        }

        @Override
        public void refused(ApiError notActive) {
            ports.after(RETRY_MS, this::report);
        }

        void close() {
            watches.forEach(WatchedPort::close);
        }
    }
}
