package io.ottla.broker.status.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.KeptConnections;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.survey.Survey.Purpose;
import io.ottla.wire.api.ApiKey;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The question for the moves fails, as during an election. A stop must not take that for a cluster without moves. */
@Tag("full")
@Timeout(120)
class UntoldMovesTest {
    private final AtomicInteger questions = new AtomicInteger();

    @Test
    void aStopAsksAgainAndNeedsTheAnswer() throws Exception {
        try (Ottla node = Ottla.start()) {
            assertThat(survey(node, Purpose.STATUS, Integer.MAX_VALUE).brokers())
                    .hasSize(1);

            survey(node, Purpose.STOP, 1);
            assertThat(questions).hasValue(2);

            assertThatThrownBy(() -> survey(node, Purpose.STOP, Integer.MAX_VALUE))
                    .hasMessageContaining("ListPartitionReassignments");
        }
    }

    private ClusterState survey(Ottla node, Purpose purpose, int failures) throws Exception {
        questions.set(0);
        Endpoint at = node.endpoints().getFirst();
        PeerAddress address = new PeerAddress(at.host(), at.port());
        KeptConnections.Dialer dialer = any -> {
            ServerSocket door = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            Thread.startVirtualThread(() -> relay(door, at, failures));
            return BrokerConnection.plain((InetSocketAddress) door.getLocalSocketAddress(), 30_000);
        };
        Entry entry = entryOf(dialer, address);
        return new Survey(dialer, entry, purpose, ClientClock.REAL).take();
    }

    private static Entry entryOf(KeptConnections.Dialer dialer, PeerAddress address) throws IOException {
        try (BrokerConnection broker = dialer.connect(address)) {
            return Entry.ask(address, broker);
        }
    }

    /** Serves one connection, and closes it at each of the first questions for the moves. */
    private void relay(ServerSocket door, Endpoint node, int failures) {
        try (door;
                Socket client = door.accept();
                Socket broker = new Socket(node.host(), node.port())) {
            while (true) {
                byte[] request = frame(client);
                if (ByteBuffer.wrap(request).getShort(Integer.BYTES) == ApiKey.LIST_PARTITION_REASSIGNMENTS.id()
                        && questions.incrementAndGet() <= failures) {
                    return;
                }
                broker.getOutputStream().write(request);
                client.getOutputStream().write(frame(broker));
            }
        } catch (IOException closedByTheClient) {
            // Each connection ends in this way.
        }
    }

    private static byte[] frame(Socket from) throws IOException {
        DataInputStream in = new DataInputStream(from.getInputStream());
        int size = in.readInt();
        return ByteBuffer.allocate(Integer.BYTES + size)
                .putInt(size)
                .put(in.readNBytes(size))
                .array();
    }
}
