package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that a {@link PortWatch} reports the end of another process, and ignores broken connections to a running
 * process. Here, the other process is only a socket on the loopback address.
 */
@Timeout(60)
@Tag("full")
class PortWatchTest {
    private static final long PAUSE_MS = 500;

    private final Loop loop = new Loop();
    private final AtomicInteger ends = new AtomicInteger();
    private final AtomicInteger failuresToCome = new AtomicInteger();
    private volatile InetAddress address = InetAddress.getLoopbackAddress();
    private ServerSocket port;
    private PortWatch watch;

    /** An event loop that notes the delays of its tasks. It keeps the periodic task, which only a test runs. */
    private static final class Loop extends SingleThreadIoEventLoop {
        private final Queue<Long> delaysMs = new ConcurrentLinkedQueue<>();

        private volatile Runnable periodic;

        Loop() {
            super(null, new DefaultThreadFactory("watch"), NioIoHandler.newFactory());
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            delaysMs.add(unit.toMillis(delay));
            return super.schedule(task, delay, unit);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
            periodic = task;
            return super.scheduleWithFixedDelay(task, 1, 1, TimeUnit.DAYS);
        }
    }

    @BeforeEach
    void open() throws Exception {
        port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        PeerAddress node = new PeerAddress("127.0.0.1", port.getLocalPort());
        watch = loop.submit(() -> new PortWatch(new SocketLoop(loop), node, this::addressesOf, this::changed))
                .get();
    }

    private void changed(WatchedPort.State state) {
        if (state == WatchedPort.State.CLOSED) {
            ends.incrementAndGet();
        }
    }

    private InetAddress[] addressesOf(String host) throws UnknownHostException {
        if (failuresToCome.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new UnknownHostException(host);
        }
        return new InetAddress[] {address};
    }

    @AfterEach
    void end() throws Exception {
        loop.submit(watch::close).get();
        port.close();
        loop.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }

    /** A listener closes a connection when it has waited in vain for a TLS handshake or a login. */
    @Test
    void aPortThatClosesSilentConnectionsIsNotTakenForAnEndedProcess() throws Exception {
        port.accept().close();
        port.accept().close();
        port.accept().close();

        assertThat(ends).hasValue(0);
        port.close();
        while (ends.get() == 0) {
            Thread.onSpinWait();
        }
        assertThat(ends).hasValue(1);
    }

    @Test
    void aFailedLookUpOfTheNameIsNotTakenForAnEndedProcess() throws Exception {
        try (Socket first = port.accept()) {
            failuresToCome.set(1);
        }
        port.accept().close();

        assertThat(failuresToCome).hasValue(0);
        assertThat(ends).hasValue(0);
    }

    /** A listener at its limit of connections accepts each new connection and closes it at once. */
    @Test
    void aPortWithoutRoomIsTriedAgainAfterAPause() throws Exception {
        port.accept().close();
        try (Socket second = port.accept()) {
            assertThat(loop.delaysMs)
                    .as("the first connection is replaced at once")
                    .doesNotContain(PAUSE_MS);
        }
        while (!loop.delaysMs.contains(PAUSE_MS)) {
            port.accept().close();
        }
        port.accept().close();
    }

    @Test
    void theWatchLeavesAnAddressThatTheNameHasLost() throws Exception {
        InetAddress next = InetAddress.getByName("127.0.0.2");
        try (Socket stranger = port.accept();
                ServerSocket moved = new ServerSocket(port.getLocalPort(), 10, next)) {
            while (loop.submit(watch::state).get() != WatchedPort.State.OPEN) {
                Thread.onSpinWait();
            }
            address = next;

            loop.execute(loop.periodic);

            moved.setSoTimeout(20_000);
            moved.accept().close();
            assertThat(stranger.getInputStream().read()).isEqualTo(-1);
            assertThat(ends).hasValue(0);
        }
    }
}
