package io.ottla.broker.console;

import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiMessages;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;

/** Serves the answers of a {@link LightCluster} on a port for each broker, and counts the requests and bytes. */
final class LightBrokers implements AutoCloseable {
    final LightCluster cluster;
    final LongAdder requests = new LongAdder();
    final LongAdder bytes = new LongAdder();

    private final List<ServerSocket> ports = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** Called before each answer. An exception ends the connection. */
    volatile Delay delay = broker -> {};

    interface Delay {
        void of(int broker) throws IOException, InterruptedException;
    }

    LightBrokers(int brokers, int partitions, LightCluster.Trouble trouble) throws IOException {
        while (ports.size() < brokers) {
            ports.add(new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));
        }
        cluster =
                new LightCluster(ports.stream().map(ServerSocket::getLocalPort).toList(), partitions, trouble);
        for (int id = 0; id < brokers; id++) {
            int broker = id;
            threads.execute(() -> accept(broker));
        }
    }

    ClusterClient.Home home() {
        return new ClusterClient.Home(
                0,
                new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), ports.getFirst().getLocalPort()),
                new LongAdder());
    }

    private void accept(int broker) {
        try {
            while (true) {
                Socket client = ports.get(broker).accept();
                threads.execute(() -> serve(broker, client));
            }
        } catch (IOException isClosed) {
            // The test is over.
        }
    }

    /** A dead broker keeps its port, so that no other test gets it, and closes each connection. */
    private void serve(int broker, Socket client) {
        try (client) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            while (!cluster.isDead(broker)) {
                ByteBuffer request = ByteBuffer.wrap(in.readNBytes(in.readInt()));
                delay.of(broker);
                ByteBuffer response = answer(broker, request);
                requests.increment();
                bytes.add(request.capacity() + (long) response.remaining());
                client.getOutputStream()
                        .write(response.array(), response.arrayOffset() + response.position(), response.remaining());
            }
        } catch (IOException | InterruptedException hasEnded) {
            // The client has left, or the test is over.
        }
    }

    private ByteBuffer answer(int broker, ByteBuffer request) {
        ApiKey api = ApiKey.find(request.getShort(0));
        int version = request.getShort(Short.BYTES);
        WireReader in = new WireReader(request);
        int id = RequestHeader.read(in, HeaderVersions.request(api, version)).correlationId();
        return Encoder.frame(
                        new ResponseHeader().correlationId(id),
                        HeaderVersions.response(api, version),
                        cluster.answer(broker, ApiMessages.readRequest(api.id(), in, version)),
                        version,
                        ByteBuffer::allocate)
                .bytes();
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (ServerSocket port : ports) {
            port.close();
        }
        threads.close();
    }
}
