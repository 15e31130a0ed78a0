package io.ottla.broker.cli;

import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiMessages;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Stands before a broker, and makes it look to a mirror like another product, with the Fetch of Kafka 2.3. The
 * requests of other clients pass unchanged.
 */
final class SourceProxy implements AutoCloseable {
    private static final short FETCH_VERSION_MAX = 11;

    /** A mirror's connection is closed at a later version of ApiVersions. */
    volatile int greetingVersionMax = Integer.MAX_VALUE;

    /** Changes the records of each partition that has some in an answer. */
    volatile UnaryOperator<ByteBuffer> records = UnaryOperator.identity();

    /** True if a search by timestamp finds nothing. */
    volatile boolean findsNoTimestamp;

    /** True if Ottla's commands get the same responses as a mirror. */
    volatile boolean changesCommands;

    /** True if an OffsetFetch for all partitions of a group finds no offsets. */
    volatile boolean needsPartitionsInOffsetFetch;

    /** May change any answer to a mirror. */
    volatile Consumer<ApiMessage> answers = answer -> {};

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Queue<Socket> open = new ConcurrentLinkedQueue<>();

    SourceProxy(int brokerPort) throws IOException {
        Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    open.add(client);
                    Thread.ofVirtual().start(() -> serve(client, brokerPort));
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
    }

    String address() {
        return listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
    }

    void cutConnections() throws IOException {
        for (Socket client = open.poll(); client != null; client = open.poll()) {
            client.close();
        }
    }

    private void serve(Socket client, int brokerPort) {
        try (client;
                Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort)) {
            while (true) {
                ByteBuffer request = read(client);
                ByteBuffer body = request.slice(Integer.BYTES, request.limit() - Integer.BYTES);
                ApiKey api = ApiKey.find(body.getShort(0));
                int version = body.getShort(Short.BYTES);
                WireReader in = new WireReader(body);
                var header = RequestHeader.read(in, HeaderVersions.request(api, version));
                boolean isOfMirror = SourceCluster.CLIENT_ID.equals(header.clientId())
                        || (changesCommands && String.valueOf(header.clientId()).startsWith("ottla"));
                boolean findsNoOffsets = needsPartitionsInOffsetFetch
                        && api == ApiKey.OFFSET_FETCH
                        && ((OffsetFetchRequest) ApiMessages.readRequest(api.id(), in, version)).topics() == null;
                if (isOfMirror && api == ApiKey.API_VERSIONS && version > greetingVersionMax) {
                    return;
                }
                write(request, broker);
                write(isOfMirror ? changed(read(broker), api, version, findsNoOffsets) : read(broker), client);
            }
        } catch (IOException ended) {
            // One side has closed its connection, and now both are closed.
        }
    }

    private ByteBuffer changed(ByteBuffer frame, ApiKey api, int version, boolean findsNoOffsets) {
        WireReader in = new WireReader(frame.position(Integer.BYTES));
        int headerVersion = HeaderVersions.response(api, version);
        ResponseHeader header = ResponseHeader.read(in, headerVersion);
        ApiMessage answer = ApiMessages.readResponse(api.id(), in, version);
        answers.accept(answer);
        if (answer instanceof ApiVersionsResponse versions) {
            versions.apiKeys().stream()
                    .filter(range -> range.apiKey() == ApiKey.FETCH.id())
                    .forEach(range -> range.maxVersion(FETCH_VERSION_MAX));
        } else if (answer instanceof OffsetFetchResponse offsets && findsNoOffsets) {
            offsets.topics(List.of());
        } else if (answer instanceof FetchResponse fetched) {
            fetched.responses().forEach(topic -> topic.partitions().forEach(this::change));
        } else if (answer instanceof ListOffsetsResponse listed && findsNoTimestamp) {
            // The answers for a log's start and end have no timestamp.
            listed.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(found -> found.timestamp() >= 0)
                    .forEach(found -> found.timestamp(-1).offset(-1));
        }
        return Encoder.frame(header, headerVersion, answer, version, ByteBuffer::allocate)
                .bytes();
    }

    private void change(FetchResponse.PartitionData partition) {
        if (partition.records() instanceof BufferRecords found && found.sizeInBytes() > 0) {
            partition.records(new BufferRecords(records.apply(found.buffer())));
        }
    }

    /** Returns a frame with its size. */
    private static ByteBuffer read(Socket from) throws IOException {
        DataInputStream in = new DataInputStream(from.getInputStream());
        int size = in.readInt();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(0, size);
        in.readFully(frame.array(), Integer.BYTES, size);
        return frame;
    }

    private static void write(ByteBuffer frame, Socket to) throws IOException {
        Channels.newChannel(to.getOutputStream()).write(frame);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cutConnections();
    }
}
