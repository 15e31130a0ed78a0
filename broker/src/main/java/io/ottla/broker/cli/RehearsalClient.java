package io.ottla.broker.cli;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.Message;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends a client's usual requests to a broker in a {@link Rehearsal}. The JVM then loads the classes that serve
 * clients, and can store them for faster starts. For use by one thread.
 */
final class RehearsalClient {
    private static final String TOPIC = "rehearsal";
    private static final int TIMEOUT_MS = 30_000;
    private static final short ACKS_ALL = -1;
    private static final long PRODUCER_ID = 1;

    /** Often enough for the JVM to find the methods that are worth compiling. */
    private static final int ROUNDS = 100;

    private final Socket socket;

    private RehearsalClient(Socket socket) {
        this.socket = socket;
    }

    static void use(String host, int port) throws IOException {
        try (Socket socket = new Socket(host, port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            new RehearsalClient(socket).use();
        }
    }

    /** Finds the leader of the topic's first partition, sends the requests to it, and returns its id. */
    static int useLeader(String host, int port) throws IOException {
        MetadataResponse.MetadataResponseBroker leader;
        try (Socket socket = new Socket(host, port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            leader = new RehearsalClient(socket).findLeader();
        }
        use(leader.host(), leader.port());
        return leader.nodeId();
    }

    /**
     * Writes to the leader of the topic's first partition like an idempotent producer, while {@code stop} runs on
     * another thread. Returns the error that ended the writing, once {@code stop} is done.
     *
     * @param host the host of that leader
     * @param port the port of that leader
     */
    static ErrorCode writeUntilRefused(String host, int port, Runnable stop) throws IOException {
        try (Socket socket = new Socket(host, port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            RehearsalClient client = new RehearsalClient(socket);
            Uuid topicId = client.createTopic().topics().getFirst().topicId();
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(stop, task -> new Thread(task).start());
            try {
                return client.writeUntilRefused(topicId, stopped);
            } finally {
                stopped.join();
            }
        }
    }

    private ErrorCode writeUntilRefused(Uuid topicId, CompletableFuture<Void> stopped) {
        ErrorCode error = ErrorCode.NONE;
        try {
            for (int sequence = 0; error == ErrorCode.NONE && !stopped.isCompletedExceptionally(); sequence++) {
                BatchBuilder batch = new BatchBuilder().producer(PRODUCER_ID, (short) 0, sequence);
                ProduceResponse response = ProduceResponse.read(
                        ask(ApiKey.PRODUCE, produce(topicId, batch)),
                        ApiKey.PRODUCE.versions().highest());
                error = ErrorCode.forCode(response.responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .errorCode());
            }
            return error;
        } catch (IOException closed) {
            // On a busy machine, the broker may be gone before the next request.
            return ErrorCode.NETWORK_EXCEPTION;
        }
    }

    private MetadataResponse.MetadataResponseBroker findLeader() throws IOException {
        MetadataResponse metadata = createTopic();
        int leader = metadata.topics().getFirst().partitions().getFirst().leaderId();
        return metadata.brokers().stream()
                .filter(broker -> broker.nodeId() == leader)
                .findFirst()
                .orElseThrow(() -> new IOException("the partition has no leader"));
    }

    private void use() throws IOException {
        ask(
                ApiKey.API_VERSIONS,
                new ApiVersionsRequest().clientSoftwareName("rehearsal").clientSoftwareVersion("1"));
        Uuid topicId = createTopic().topics().getFirst().topicId();
        for (int round = 0; round < ROUNDS; round++) {
            ask(ApiKey.PRODUCE, produce(topicId, new BatchBuilder()));
            ask(ApiKey.FETCH, fetch(topicId, round));
        }
    }

    private MetadataResponse createTopic() throws IOException {
        MetadataRequest request = new MetadataRequest()
                .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(TOPIC)))
                .allowAutoTopicCreation(true);
        MetadataResponse metadata;
        do {
            metadata = MetadataResponse.read(
                    ask(ApiKey.METADATA, request), ApiKey.METADATA.versions().highest());
        } while (!hasLeader(metadata.topics().getFirst()));
        return metadata;
    }

    private static boolean hasLeader(MetadataResponse.MetadataResponseTopic topic) {
        return !topic.partitions().isEmpty() && topic.partitions().getFirst().leaderId() >= 0;
    }

    private static ProduceRequest produce(Uuid topicId, BatchBuilder empty) {
        ByteBuffer batch = empty.append(System.currentTimeMillis(), null, "a record".getBytes(StandardCharsets.UTF_8))
                .build();
        return new ProduceRequest()
                .acks(ACKS_ALL)
                .timeoutMs(TIMEOUT_MS)
                .topicData(List.of(new ProduceRequest.TopicProduceData()
                        .topicId(topicId)
                        .partitionData(
                                List.of(new ProduceRequest.PartitionProduceData().records(new BufferRecords(batch))))));
    }

    private static FetchRequest fetch(Uuid topicId, long offset) {
        return new FetchRequest()
                .maxBytes(1 << 20)
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topicId(topicId)
                        .partitions(List.of(new FetchRequest.FetchPartition()
                                .fetchOffset(offset)
                                .partitionMaxBytes(1 << 20)))));
    }

    private WireReader ask(ApiKey api, Message request) throws IOException {
        int version = api.versions().highest();
        RequestHeader header = new RequestHeader()
                .requestApiKey(api.id())
                .requestApiVersion((short) version)
                .clientId("rehearsal");
        ByteBuffer frame = Encoder.frame(
                        header, HeaderVersions.request(api, version), request, version, ByteBuffer::allocate)
                .bytes();
        socket.getOutputStream().write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        WireReader answer = new WireReader(ByteBuffer.wrap(in.readNBytes(in.readInt())));
        ResponseHeader.read(answer, HeaderVersions.response(api, version));
        return answer;
    }
}
