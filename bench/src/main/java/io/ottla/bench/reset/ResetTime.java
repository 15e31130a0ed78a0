package io.ottla.bench.reset;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.testing.OttlaControl;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** Times {@link OttlaControl#reset}. Before each reset, every partition gets records and a group's offset. */
public final class ResetTime {
    private static final List<String> TOPICS =
            IntStream.range(0, 20).mapToObj(index -> "topic-" + index).toList();
    private static final int PARTITIONS = 3;
    private static final int RECORDS = 10;
    private static final int ROUNDS = 30;

    private ResetTime() {}

    public static void main(String[] args) throws ExecutionException, InterruptedException {
        System.out.printf("%d resets of %d topics with %d partitions each%n%n", ROUNDS, TOPICS.size(), PARTITIONS);
        System.out.println("| brokers | first, ms | median, ms | slowest, ms |\n|---|---|---|---|");
        for (int brokers : List.of(1, 3)) {
            try (OttlaCluster cluster = OttlaCluster.start(brokers)) {
                double[] timesMs = measure(cluster);
                double firstMs = timesMs[0];
                Arrays.sort(timesMs);
                System.out.printf(
                        Locale.ROOT,
                        "| %d | %.1f | %.1f | %.1f |%n",
                        brokers,
                        firstMs,
                        timesMs[ROUNDS / 2],
                        timesMs[ROUNDS - 1]);
            }
        }
    }

    private static double[] measure(OttlaCluster cluster) throws ExecutionException, InterruptedException {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        OttlaControl control = cluster.control();
        double[] timesMs = new double[ROUNDS];
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            var topics = TOPICS.stream().map(name -> new NewTopic(name, PARTITIONS, (short) cluster.size()));
            admin.createTopics(topics.toList()).all().get();
            for (int round = 0; round < ROUNDS; round++) {
                admin.alterConsumerGroupOffsets("readers", fill(producer)).all().get();
                expect(TOPICS.size() * PARTITIONS * RECORDS, control);
                long begunNs = System.nanoTime();
                control.reset();
                timesMs[round] = (System.nanoTime() - begunNs) / 1e6;
                expect(0, control);
            }
        }
        return timesMs;
    }

    /** Writes to all partitions, and returns an offset for each. */
    private static Map<TopicPartition, OffsetAndMetadata> fill(Producer<String, String> producer) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (String topic : TOPICS) {
            for (int index = 0; index < PARTITIONS * RECORDS; index++) {
                var unused = producer.send(new ProducerRecord<>(topic, index % PARTITIONS, "key", "value " + index));
                offsets.put(new TopicPartition(topic, index % PARTITIONS), new OffsetAndMetadata(1));
            }
        }
        producer.flush();
        return offsets;
    }

    private static void expect(int records, OttlaControl control) {
        int found = TOPICS.stream()
                .mapToInt(name -> control.topic(name).records().size())
                .sum();
        if (found != records) {
            throw new IllegalStateException("the topics have " + found + " records instead of " + records);
        }
    }
}
