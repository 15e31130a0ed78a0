package io.ottla.broker.cli;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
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

    private final BrokerConnection broker;

    private RehearsalClient(BrokerConnection broker) {
        this.broker = broker;
    }

    static void use(String host, int port) throws IOException {
        try (BrokerConnection broker = connect(host, port)) {
            new RehearsalClient(broker).use();
        }
    }

    /** Finds the leader of the topic's first partition, sends the requests to it, and returns its id. */
    static int useLeader(String host, int port) throws IOException {
        MetadataResponse.MetadataResponseBroker leader;
        try (BrokerConnection broker = connect(host, port)) {
            leader = new RehearsalClient(broker).findLeader();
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
        try (BrokerConnection broker = connect(host, port)) {
            RehearsalClient client = new RehearsalClient(broker);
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
                ProduceResponse response = broker.ask(BrokerCalls.ANY, produce(topicId, batch), ProduceResponse.class);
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
        Uuid topicId = createTopic().topics().getFirst().topicId();
        var source = new LedPartition(topicId, new TopicPartition(TOPIC, 0), BrokerCalls.ANY);
        for (int round = 0; round < ROUNDS; round++) {
            broker.ask(BrokerCalls.ANY, produce(topicId, new BatchBuilder()), ProduceResponse.class);
            broker.ask(BrokerCalls.ANY, PartitionReads.fetchRequest(source, round, 1 << 20), FetchResponse.class);
        }
    }

    private MetadataResponse createTopic() throws IOException {
        MetadataRequest request = new MetadataRequest()
                .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(TOPIC)))
                .allowAutoTopicCreation(true);
        MetadataResponse metadata;
        do {
            metadata = broker.ask(BrokerCalls.ANY, request, MetadataResponse.class);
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

    private static BrokerConnection connect(String host, int port) throws IOException {
        return BrokerConnection.plain(new InetSocketAddress(host, port), TIMEOUT_MS);
    }
}
