package io.ottla.broker.peer;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Notices at once when the process of another node has ended. The watch keeps a silent connection to that process. When
 * the connection breaks, the watch connects again. If the port now refuses connections, the process has ended.
 *
 * <p>Some ports demand a TLS handshake or a login. They close the silent connection after some seconds, but accept the
 * next one.
 *
 * <p>A refusal counts only after a successful connection. Before that, it may mean that this node can never reach the
 * address. Timeouts and unknown host names do not count.
 *
 * <p>A silent connection cannot tell who has accepted it. So the watch looks up the name regularly, and starts anew when
 * the name has moved. Used on the event loop only.
 */
final class PortWatch implements WatchedPort {
    private static final int CONNECT_MS = 5_000;
    private static final int RETRY_MS = 500;
    private static final int LOOK_UP_MS = 5_000;

    /**
     * A connection that lasts less than this is short. After two short ones in a row, the watch waits before it
     * connects again, since the process probably has too many connections.
     */
    private static final long LASTING_NS = TimeUnit.MILLISECONDS.toNanos(RETRY_MS);

    private final SocketLoop loop;
    private final PeerAddress node;
    private final PeerSocket.HostNames names;
    private final Consumer<State> onChange;
    private final Future<?> lookUps;
    private PeerSocket socket;
    private long connectedNs;
    private State state = State.UNREACHED;
    private boolean wasShort;
    private boolean isClosed;

    PortWatch(SocketLoop loop, PeerAddress node, PeerSocket.HostNames names, Consumer<State> onChange) {
        this.loop = loop;
        this.node = node;
        this.names = names;
        this.onChange = onChange;
        this.lookUps =
                loop.loop().scheduleWithFixedDelay(this::followName, LOOK_UP_MS, LOOK_UP_MS, TimeUnit.MILLISECONDS);
        connect();
    }

    @Override
    public State state() {
        return state;
    }

    private void become(State next) {
        if (state != next) {
            state = next;
            onChange.accept(next);
        }
    }

    private void followName() {
        socket.ifMoved(node, names, () -> {
            socket.close();
            become(State.UNREACHED);
            connect();
        });
    }

    private void connect() {
        if (!isClosed) {
            socket = new PeerSocket(loop, new Events(), Optional.empty(), Optional.empty());
            socket.connect(node, names, CONNECT_MS);
        }
    }

    private void connectLater() {
        loop.after(RETRY_MS, this::connect);
    }

    @Override
    public void close() {
        isClosed = true;
        lookUps.cancel(false);
        socket.close();
    }

    private final class Events implements PeerSocket.Events {
        @Override
        public void connected() {
            become(State.OPEN);
            connectedNs = System.nanoTime();
        }

        @Override
        public void connectFailed(Refusal.Cause cause, String detail) {
            if (state == State.OPEN && socket.isRefused()) {
                become(State.CLOSED);
            }
            connectLater();
        }

        @Override
        public void received(ByteBuffer bytes) {
            // A node says nothing before it is asked.
        }

        @Override
        public void lost(String why) {
            boolean isShort = System.nanoTime() - connectedNs < LASTING_NS;
            if (isShort && wasShort) {
                connectLater();
            } else {
                connect();
            }
            wasShort = isShort;
        }
    }
}
