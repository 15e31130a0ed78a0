package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Two single brokers in this JVM. The second has the first as its source {@code old}. */
final class MirrorSites implements AutoCloseable {
    final Site source;
    final Site mirror;

    MirrorSites() {
        this(Map.of(), Map.of(), Map.of());
    }

    /** @param client the settings of a client of the source. The mirror gets them, too */
    MirrorSites(Map<String, String> ofSource, Map<String, String> client, Map<String, String> ofMirror) {
        source = new Site(ofSource, client);
        Map<String, String> settings = new HashMap<>();
        client.forEach((key, value) -> settings.put("ottla.mirror.old." + key, value));
        settings.put("ottla.mirror.old.bootstrap.servers", source.broker.bootstrapServers());
        settings.putAll(ofMirror);
        mirror = new Site(settings, Map.of());
    }

    /** Sites of which the first also has the second as its source {@code new}. */
    static MirrorSites bothWays(Map<String, String> ofSource) {
        String address = "127.0.0.1:" + FreePorts.pick();
        Map<String, String> settings = new HashMap<>(ofSource);
        settings.put("ottla.mirror.new.bootstrap.servers", address);
        return new MirrorSites(settings, Map.of(), Map.of("listeners", "PLAINTEXT://" + address));
    }

    /** Runs {@code ottla mirror} with these words. */
    CommandRun run(String... words) {
        return runAt(mirror, words);
    }

    static CommandRun runAt(Site site, String... words) {
        Stream<String> address = Stream.of("--bootstrap-server", site.broker.bootstrapServers());
        return CommandRun.of(
                MirrorProgram::new,
                Stream.of(Stream.of("mirror"), Stream.of(words), address)
                        .flatMap(part -> part)
                        .toArray(String[]::new));
    }

    /** Like {@link #run}, for a command that must succeed. Returns its output. */
    String succeed(String... words) {
        CommandRun run = run(words);
        assertThat(run.exitCode()).as(run.toString()).isZero();
        return run.out();
    }

    void awaitCopy(String topic) {
        Await.until(() ->
                mirror.admin.listTopics().names().get().contains(topic) && mirror.end(topic) == source.end(topic));
    }

    @Override
    public void close() {
        mirror.close();
        source.close();
    }

    /** A broker, and Kafka's clients for the first partition of its topics. */
    static final class Site {
        /** Stands among the settings for the id of the new cluster. */
        static final String CLUSTER_ID = "cluster.id";

        final Ottla broker;
        final Admin admin;
        private final Map<String, String> client;

        Site(Map<String, String> settings, Map<String, String> client) {
            Settings.Builder builder = Settings.builder()
                    .temporaryData()
                    .set("listeners", "PLAINTEXT://127.0.0.1:0")
                    .set("group.initial.rebalance.delay.ms", "0")
                    .set("offsets.topic.num.partitions", "1")
                    .set("share.coordinator.state.topic.num.partitions", "1")
                    .set("transaction.state.log.num.partitions", "1");
            if (settings.containsKey("log.dir")) {
                builder.data(Path.of(settings.get("log.dir")));
            }
            settings.forEach((key, value) -> {
                if (key.equals(CLUSTER_ID)) {
                    builder.newClusterId(value);
                } else {
                    builder.set(key, value);
                }
            });
            this.broker = Ottla.start(builder.build());
            this.client = client;
            this.admin = Admin.create(client(Map.of()));
        }

        private Map<String, Object> client(Map<String, ?> own) {
            Map<String, Object> all = new HashMap<>(client);
            all.put("bootstrap.servers", broker.bootstrapServers());
            all.put("retry.backoff.ms", 10);
            all.putAll(own);
            return all;
        }

        void create(String topic, Map<String, String> configs) throws Exception {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
                    .all()
                    .get();
        }

        KafkaProducer<String, String> producer(Map<String, ?> own) {
            return new KafkaProducer<>(client(own), new StringSerializer(), new StringSerializer());
        }

        /** Sends each value as a batch of its own, and returns the last offset. */
        long send(String topic, String... values) throws Exception {
            long offset = -1;
            try (var producer = producer(Map.of())) {
                for (String value : values) {
                    offset = producer.send(new ProducerRecord<>(topic, 0, value, value))
                            .get()
                            .offset();
                }
            }
            return offset;
        }

        KafkaConsumer<String, String> consumer(String group) {
            Map<String, Object> own = Map.of(
                    "group.id",
                    group,
                    "enable.auto.commit",
                    false,
                    "isolation.level",
                    "read_committed",
                    "auto.offset.reset",
                    "earliest",
                    "fetch.max.wait.ms",
                    10);
            return new KafkaConsumer<>(client(own), new StringDeserializer(), new StringDeserializer());
        }

        /** A member of a share group, which acknowledges each record itself. */
        KafkaShareConsumer<String, String> worker(String group) {
            Map<String, Object> own =
                    Map.of("group.id", group, "share.acknowledgement.mode", "explicit", "fetch.max.wait.ms", 10);
            return new KafkaShareConsumer<>(client(own), new StringDeserializer(), new StringDeserializer());
        }

        /** Returns the committed records from the group's offset on, as {@code offset=value}. */
        List<String> read(String topic, String group) throws Exception {
            TopicPartition partition = new TopicPartition(topic, 0);
            long end = end(topic);
            List<String> records = new ArrayList<>();
            try (var consumer = consumer(group)) {
                consumer.assign(List.of(partition));
                while (consumer.position(partition) < end) {
                    consumer.poll(Duration.ofMillis(20))
                            .forEach(record -> records.add(record.offset() + "=" + record.value()));
                }
            }
            return records;
        }

        long end(String topic) throws Exception {
            return offset(topic, OffsetSpec.latest());
        }

        long offset(String topic, OffsetSpec spec) throws Exception {
            TopicPartition partition = new TopicPartition(topic, 0);
            return admin.listOffsets(Map.of(partition, spec))
                    .partitionResult(partition)
                    .get()
                    .offset();
        }

        void commit(String group, String topic, OffsetAndMetadata offset) throws Exception {
            admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), offset))
                    .all()
                    .get();
        }

        /** Null if the group has no offset. */
        OffsetAndMetadata committed(String group, String topic) throws Exception {
            return admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(new TopicPartition(topic, 0));
        }

        String config(String topic, String key) throws Exception {
            return config(new ConfigResource(ConfigResource.Type.TOPIC, topic), key);
        }

        String config(ConfigResource resource, String key) throws Exception {
            return admin.describeConfigs(List.of(resource))
                    .all()
                    .get()
                    .get(resource)
                    .get(key)
                    .value();
        }

        /** @param value null to delete the key */
        void configure(String topic, String key, String value) throws Exception {
            configure(new ConfigResource(ConfigResource.Type.TOPIC, topic), key, value);
        }

        void configure(ConfigResource resource, String key, String value) throws Exception {
            var edit = new AlterConfigOp(
                    new ConfigEntry(key, value),
                    value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(resource, List.of(edit))).all().get();
        }

        void close() {
            admin.close();
            broker.close();
        }
    }
}
