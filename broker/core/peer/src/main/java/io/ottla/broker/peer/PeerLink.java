package io.ottla.broker.peer;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The socket and the timer of a {@link PeerConnection}. Does the work that the connection asks for, and reports events
 * to the connection. Used on the event loop only.
 */
final class PeerLink implements PeerSocket.Events {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

    /** The shortest time between two look-ups for {@link #lookAgain}. */
    private static final long LOOK_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final PeerAddress node;
    private final PeerConnection connection;
    private final SocketLoop loop;
    private final PeerSocket.HostNames names;
    private final PeerSettings settings;
    private PeerSocket socket;
    private long nextLookNs = System.nanoTime();

    /** The last address that accepted a connection, but not its greeting; null if there is none. */
    private InetAddress avoided;

    /**
     * The time at which the timer fires. If the deadline has moved to a later time, the timer fires too early. The
     * connection then returns the later deadline.
     */
    private long timerMs = Long.MAX_VALUE;

    PeerLink(
            PeerAddress node,
            PeerConnection connection,
            SocketLoop loop,
            PeerSocket.HostNames names,
            PeerSettings settings) {
        this.node = node;
        this.connection = connection;
        this.loop = loop;
        this.names = names;
        this.settings = settings;
    }

    <R> void call(PeerCall<R> call, int bytes, Consumer<Outcome<R>> then) {
        step(nowMs -> connection.call(call, bytes, then, nowMs));
    }

    void lookAgain() {
        long nowNs = System.nanoTime();
        if (socket != null && nowNs - nextLookNs >= 0) {
            nextLookNs = nowNs + LOOK_PAUSE_NS;
            socket.ifMoved(node, names, () -> step(connection::renew));
        }
    }

    void close() {
        step(connection::close);
    }

    @Override
    public void connected() {
        step(connection::connected);
    }

    @Override
    public void connectFailed(Refusal.Cause cause, String detail) {
        step(nowMs -> connection.connectFailed(cause, detail, nowMs));
    }

    @Override
    public void received(ByteBuffer bytes) {
        if (settings.probe().isPresent()) {
            settings.probe().get().received(bytes.remaining());
        }
        step(nowMs -> connection.received(bytes, nowMs));
    }

    @Override
    public ByteBuffer awaitedBytes() {
        return connection.awaitedBytes();
    }

    @Override
    public void lost(String why) {
        step(nowMs -> connection.lost(why, nowMs));
    }

    @Override
    public void keyWorn() {
        step(connection::renew);
    }

    /**
     * Passes an event to the connection, and does the work that the connection returns. If either fails, the connection
     * counts as lost, so that its calls end.
     */
    private void step(LongFunction<PeerWork> event) {
        long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        try {
            carryOut(event.apply(nowMs), nowMs);
        } catch (RuntimeException | OutOfMemoryError e) {
            LOG.error("Closed the connection to {}: this node has failed to serve it", node, e);
            carryOut(connection.lost("this node has failed to serve the connection", nowMs), nowMs);
        }
    }

    /** The connection hands out each outcome only once. So it is told even if the socket fails. */
    private void carryOut(PeerWork work, long nowMs) {
        try {
            useSocket(work);
        } finally {
            if (work.deadlineMs < timerMs) {
                startTimer(work.deadlineMs, nowMs);
            }
            work.finished.forEach(this::tell);
        }
    }

    private void useSocket(PeerWork work) {
        if (!work.frames.isEmpty()) {
            if (settings.probe().isPresent()) {
                work.frames.forEach(frame -> settings.probe().get().sent(frame.remaining()));
            }
            socket.send(work.frames);
        }
        if (work.avoidsAddress) {
            avoided = socket.address();
        }
        if (work.isOver && socket != null) {
            socket.close();
        }
        if (work.connects) {
            socket = new PeerSocket(loop, this, settings.tls(), settings.login());
            socket.connect(node, names.beginningAfter(avoided), settings.times().connectMs());
        }
    }

    private void startTimer(long deadlineMs, long nowMs) {
        timerMs = deadlineMs;
        loop.after(Math.max(0, deadlineMs - nowMs), () -> {
            if (timerMs == deadlineMs) {
                timerMs = Long.MAX_VALUE;
                step(connection::tick);
            }
        });
    }

    private void tell(PendingCall.Finished<?> finished) {
        try {
            finished.tell();
        } catch (RuntimeException e) {
            LOG.error("The outcome of a request to {} could not be processed", node, e);
        }
    }
}
