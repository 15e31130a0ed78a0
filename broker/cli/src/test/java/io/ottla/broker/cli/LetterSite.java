package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** For tests: a broker, and Kafka's clients that write letters to it and read what was replayed. */
final class LetterSite implements AutoCloseable {
    final Ottla broker = Ottla.start(Settings.builder()
            .listen("localhost", 0)
            .temporaryData()
            .set("ottla.defaults", "ottla")
            .set("offsets.topic.num.partitions", "1")
            .set("transaction.state.log.num.partitions", "1")
            .set("share.coordinator.state.topic.num.partitions", "1")
            .set("group.share.min.heartbeat.interval.ms", "100")
            .set("group.share.heartbeat.interval.ms", "100")
            .build());
    final Admin admin = Admin.create(settings(Map.of()));
    final ShortFormUser user = ShortFormUser.at(broker.endpoints().getFirst());

    Map<String, Object> settings(Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(more);
        all.put("bootstrap.servers", broker.bootstrapServers());
        return all;
    }

    void create(int partitions, String... names) throws Exception {
        admin.createTopics(Stream.of(names)
                        .map(name -> new NewTopic(name, partitions, (short) 1))
                        .toList())
                .all()
                .get();
    }

    void nameLetterTopic(String group, String topic) throws Exception {
        var setting = new AlterConfigOp(
                new ConfigEntry("errors.deadletterqueue.topic.name", topic), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(setting)))
                .all()
                .get();
    }

    /** A letter as Kafka Connect writes it, about the record with this number in the source's partition 0 or 1. */
    static ProducerRecord<String, String> letter(String topic, String source, int number, String error) {
        var letter = new ProducerRecord<>(topic, "key-" + number, "{\"n\":" + number + "}");
        letter.headers().add("trace", ("t" + number).getBytes(UTF_8));
        Map.of(
                        "topic",
                        source,
                        "partition",
                        number % 2,
                        "offset",
                        number,
                        "connector.name",
                        "sink",
                        "exception.class.name",
                        error,
                        "exception.message",
                        "at " + number)
                .forEach((name, value) -> letter.headers()
                        .add("__connect.errors." + name, value.toString().getBytes(UTF_8)));
        return letter;
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        return new KafkaProducer<>(settings(more), new StringSerializer(), new StringSerializer());
    }

    void send(int count, IntFunction<ProducerRecord<String, String>> records) {
        try (var producer = producer(Map.of("compression.type", "lz4", "batch.size", 64 << 10))) {
            for (int number = 0; number < count; number++) {
                var unused = producer.send(records.apply(number));
            }
        }
    }

    /** Reads all records, once the transactions that have written them are ended. */
    List<ConsumerRecord<String, String>> read(String topic, String isolation) {
        var text = new StringDeserializer();
        var quick = settings(Map.of("isolation.level", isolation, "fetch.max.wait.ms", 10));
        try (var consumer = new KafkaConsumer<>(quick, text, text);
                var uncommitted = new KafkaConsumer<>(settings(Map.of()), text, text)) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition()))
                    .toList();
            Map<TopicPartition, Long> ends = uncommitted.endOffsets(partitions);
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                consumer.poll(Duration.ofMillis(20)).forEach(records::add);
            }
            return records;
        }
    }

    /** Returns each committed record as "PARTITION KEY VALUE HEADER=VALUE...". */
    List<String> lines(String topic) {
        return read(topic, "read_committed").stream()
                .map(record -> record.partition() + " " + record.key() + " " + record.value()
                        + Stream.of(record.headers().toArray())
                                .map(header -> " " + header.key() + "=" + new String(header.value(), UTF_8))
                                .collect(Collectors.joining()))
                .toList();
    }

    /** The line of a replayed {@link #letter}. */
    static String lineOf(int number) {
        return "%d key-%d {\"n\":%2$d} trace=t%2$d ottla.replays=1".formatted(number % 2, number);
    }

    @Override
    public void close() {
        admin.close();
        broker.close();
    }
}
