package io.ottla.bench.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.FreePorts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the relay delays a connection, and changes nothing else. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RelayTest {
    private static final Duration DELAY = Duration.ofMillis(100);
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final Relay relay = new Relay(DELAY);
    private Socket caller;
    private Socket target;

    @BeforeEach
    void connect() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, LOOPBACK)) {
            caller = new Socket(LOOPBACK, relay.portTo(listener.getLocalPort()));
            target = listener.accept();
        }
    }

    @AfterEach
    void close() throws IOException {
        relay.close();
        caller.close();
        target.close();
    }

    private static Duration pass(Socket from, Socket to) throws IOException {
        long startNanos = System.nanoTime();
        from.getOutputStream().write(7);
        int arrived = to.getInputStream().read();
        Duration taken = Duration.ofNanos(System.nanoTime() - startNanos);
        assertThat(arrived).isEqualTo(7);
        return taken;
    }

    @Test
    void noByteArrivesEarly() throws IOException {
        assertThat(pass(caller, target)).isGreaterThanOrEqualTo(DELAY);
        assertThat(pass(target, caller)).isGreaterThanOrEqualTo(DELAY);
    }

    @Test
    void moreBytesThanALineHoldsArriveInOrderBeforeTheEnd() throws Exception {
        byte[] sent = new byte[9 << 20];
        new Random(1).nextBytes(sent);
        FutureTask<byte[]> received = new FutureTask<>(target.getInputStream()::readAllBytes);
        Thread.ofPlatform().daemon().start(received);
        caller.getOutputStream().write(sent);
        caller.shutdownOutput();
        assertThat(Arrays.mismatch(received.get(), sent)).isEqualTo(-1);
        assertThat(pass(target, caller)).isPositive();
    }

    @Test
    void aLineReadsOnWhileEarlierBytesWait() {
        ByteArrayInputStream source = new ByteArrayInputStream(new byte[1 << 20]);
        new DelayLine(Duration.ofDays(1)).fillFrom(Channels.newChannel(source));
        assertThat(source.available()).isZero();
    }

    @Test
    void aCallToANodeThatIsDownIsClosed() throws IOException {
        try (Socket inVain = new Socket(LOOPBACK, relay.portTo(FreePorts.pick()))) {
            assertThat(inVain.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void closingTheRelayEndsItsConnections() throws IOException {
        relay.close();
        assertThat(caller.getInputStream().read()).isEqualTo(-1);
        assertThat(target.getInputStream().read()).isEqualTo(-1);
    }
}
