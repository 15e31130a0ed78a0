package io.ottla.compat.accidents;

import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Accidents in which clients take the files of node 1, which may open 1,024. */
final class Crowds {
    private static final int OPEN_FILES = 1_024;
    private static final int READERS = 8;
    private static final int SEGMENTS = 10;

    /** A response with one record of each partition is too large for the buffers of its sockets. */
    private static final int RECORD_BYTES = 24 << 10;

    private static final int ANSWER_MS = 10_000;

    /** A frame with ApiVersions in version 0, without a client id. */
    private static final byte[] API_VERSIONS = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1};

    private static final String TOPIC = "old";
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, 200)
            .mapToObj(index -> new TopicPartition(TOPIC, index))
            .toList();

    private Crowds() {}

    static boolean prepare(ThreeNodes nodes) {
        TargetSettings first = nodes.node(1).settings();
        nodes.configure(1, first.at(first.network().withOpenFiles(OPEN_FILES)));
        return true;
    }

    /** Returns the time until a restarted node is in sync again. Meanwhile, the consumers read none of their responses. */
    static Optional<Duration> slowReaders(ThreeNodes nodes) throws Exception {
        fillSegments(nodes);
        List<Consumer<byte[], byte[]>> readers = new ArrayList<>();
        try {
            for (int reader = 0; reader < READERS; reader++) {
                readers.add(pollOnce(nodes, reader));
                serveNewClients(nodes);
            }
            requireFiles(nodes);
            nodes.operator().finds("slow-readers", 1);
            nodes.stop(2);
            Optional<Duration> time = timeToRejoin(nodes);
            serveNewClients(nodes);
            requireFiles(nodes);
            return time;
        } finally {
            readers.forEach(Consumer::close);
        }
    }

    private static void requireFiles(ThreeNodes nodes) throws IOException {
        if (Files.readString(nodes.node(1).settings().workFolder().resolve("broker.log"))
                .contains("Too many open files")) {
            throw new IllegalStateException("node 1 has run out of files");
        }
    }

    /** Gives each record a segment of its own, by timestamps that lie further apart than {@code segment.ms}. */
    private static void fillSegments(ThreeNodes nodes) throws ExecutionException, InterruptedException {
        NewTopic topic = new NewTopic(
                        TOPIC,
                        PARTITIONS.stream()
                                .collect(Collectors.toMap(TopicPartition::partition, any -> List.of(1, 2, 3))))
                .configs(Map.of("segment.ms", "60000"));
        nodes.admin().createTopics(List.of(topic)).all().get();
        long firstMs = System.currentTimeMillis() - Duration.ofDays(1).toMillis();
        try (Producer<Long, byte[]> producer =
                nodes.numbers().producer(Map.of("max.in.flight.requests.per.connection", 1))) {
            for (int segment = 0; segment < SEGMENTS; segment++) {
                long timestampMs = firstMs + Duration.ofHours(segment).toMillis();
                List<Future<RecordMetadata>> sent = PARTITIONS.stream()
                        .map(one -> producer.send(
                                new ProducerRecord<>(TOPIC, one.partition(), timestampMs, 0L, new byte[RECORD_BYTES])))
                        .toList();
                for (Future<RecordMetadata> one : sent) {
                    one.get();
                }
            }
        }
        nodes.awaitInSync();
    }

    /** A consumer asks for its next records as soon as it has returned the first ones. It reads them in its next poll. */
    private static Consumer<byte[], byte[]> pollOnce(ThreeNodes nodes, long offset) throws InterruptedException {
        Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", nodes.node(1).bootstrap()),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(PARTITIONS);
        PARTITIONS.forEach(partition -> consumer.seek(partition, offset));
        nodes.patience()
                .await(
                        "old records",
                        () -> !consumer.poll(Duration.ofSeconds(1)).isEmpty());
        return consumer;
    }

    /** Fails unless node 1 answers a new client at the first attempt. */
    private static void serveNewClients(ThreeNodes nodes) throws ExecutionException, InterruptedException {
        try (Admin fresh =
                Admin.create(Map.of("bootstrap.servers", nodes.node(1).bootstrap(), "retries", 0))) {
            fresh.describeLogDirs(List.of(1)).allDescriptions().get();
        }
    }

    /** Returns the time until a restarted node is in sync again, while the leak lasts. */
    static Optional<Duration> leakedConnections(ThreeNodes nodes) throws IOException, InterruptedException {
        // The leak also takes the places that the node leaves.
        nodes.stop(2);
        List<Socket> leaked = new ArrayList<>();
        try {
            boolean isAnswered = true;
            while (isAnswered && leaked.size() < OPEN_FILES) {
                leaked.add(new Socket());
                isAnswered = greet(leaked.getLast(), nodes.node(1).settings());
            }
            Optional<Duration> time = timeToRejoin(nodes);
            if (time.isPresent()) {
                nodes.operator().finds("connections-full", 1);
            }
            return time;
        } finally {
            for (Socket socket : leaked) {
                socket.close();
            }
        }
    }

    /** Connects as a client does. Returns false if the broker does not answer, since it is full. */
    private static boolean greet(Socket socket, TargetSettings broker) throws IOException {
        try {
            socket.setSoTimeout(ANSWER_MS);
            socket.connect(new InetSocketAddress(broker.host(), broker.port()), ANSWER_MS);
            socket.getOutputStream().write(API_VERSIONS);
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException | SocketException full) {
            return false;
        }
    }

    /** Starts node 2 after some records that it has missed. */
    private static Optional<Duration> timeToRejoin(ThreeNodes nodes) throws InterruptedException {
        nodes.numbers().tryToWrite();
        // A start would also greet node 1, which may have no place for that.
        nodes.launch(2);
        nodes.node(2).awaitReady();
        return nodes.patience().time(nodes::areInSync);
    }
}
