package io.ottla.demo.surge;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The clients around the application: they send the drivers' positions, and read the committed prices. */
public final class SurgeTopics implements AutoCloseable {
    static final String POSITIONS = "positions";
    static final String PRICES = "prices";

    /** Each of the three nodes leads one partition of each topic. */
    private static final int PARTITIONS = 3;

    private static final Duration POLL = Duration.ofMillis(100);

    private final Producer<String, String> drivers;
    private final Consumer<String, String> prices;
    private int lastReadPartition;

    private SurgeTopics(String bootstrap) {
        drivers = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer());
        prices = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", bootstrap,
                        "isolation.level", "read_committed",
                        "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
        prices.assign(IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(PRICES, partition))
                .toList());
    }

    /** Creates both topics, with the cluster's default number of replicas. */
    public static SurgeTopics create(String bootstrap) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            List<NewTopic> topics = Stream.of(POSITIONS, PRICES)
                    .map(name -> new NewTopic(name, Optional.of(PARTITIONS), Optional.empty()))
                    .toList();
            admin.createTopics(topics).all().get();
        }
        return new SurgeTopics(bootstrap);
    }

    /** Sends the reports, and waits until the brokers have acknowledged them all. */
    public void send(List<Fleet.Report> reports) throws ExecutionException, InterruptedException {
        List<Future<?>> acknowledgements = new ArrayList<>();
        for (Fleet.Report report : reports) {
            acknowledgements.add(drivers.send(new ProducerRecord<>(
                    POSITIONS,
                    null,
                    report.timeMs(),
                    report.driver(),
                    report.position().text())));
        }
        for (Future<?> acknowledgement : acknowledgements) {
            acknowledgement.get();
        }
    }

    /** The id of the node that leads the partition with the newest price that was read. */
    public int leaderOfPrices() {
        return prices.partitionsFor(PRICES).stream()
                .filter(info -> info.partition() == lastReadPartition)
                .findAny()
                .orElseThrow()
                .leader()
                .id();
    }

    /** Waits a moment for new prices, and adds them to the list. */
    public void poll(PriceList list) {
        for (var record : prices.poll(POLL)) {
            lastReadPartition = record.partition();
            list.addPublished(record.key(), Price.parse(record.value()));
        }
    }

    /** Tells if all committed prices are read. */
    public boolean isAtEnd() {
        return prices.endOffsets(prices.assignment()).entrySet().stream()
                .allMatch(end -> prices.position(end.getKey()) >= end.getValue());
    }

    @Override
    public void close() {
        drivers.close();
        prices.close();
    }
}
