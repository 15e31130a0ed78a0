package io.ottla.bench.aged;

import io.ottla.compat.accidents.Patience;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.testkit.aged.AgedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;
import org.apache.kafka.common.serialization.LongDeserializer;

/** Adds old topics to a cluster: {@link #create} them while it runs, and {@link #write} them after a clean stop. */
public final class Aging {
    private final List<AgedTopic> topics;
    private final Patience patience;
    private final Map<TopicPartition, AgedLog.Written> written = new LinkedHashMap<>();

    public Aging(List<AgedTopic> topics, Patience patience) {
        this.topics = List.copyOf(topics);
        this.patience = patience;
    }

    /** Creates the topics, and changes their leaders until the epochs are beyond those of the old records. */
    public void create(Admin admin, List<Path> dataFolders) throws InterruptedException {
        for (AgedTopic topic : topics) {
            NewTopic request = new NewTopic(topic.name(), topic.logs().size(), (short) 3).configs(topic.configs());
            patience.await(
                    "the topic " + topic.name(),
                    () -> admin.listTopics(new ListTopicsOptions().listInternal(true))
                                    .names()
                                    .get()
                                    .contains(topic.name())
                            || admin.createTopics(List.of(request))
                                            .topicId(topic.name())
                                            .get()
                                    != null);
        }
        List<TopicPartition> partitions =
                topics.stream().flatMap(topic -> topic.partitions().stream()).toList();
        int epochs = topics.stream()
                .flatMap(topic -> topic.logs().stream())
                .mapToInt(AgedLog::epochs)
                .max()
                .orElseThrow();
        for (int turn = epochs; turn >= 0; turn--) {
            new Leaders(admin, patience).spread(partitions, turn);
        }
        for (TopicPartition partition : partitions) {
            patience.await(
                    "the folders of " + partition,
                    () -> replicas(dataFolders, partition).stream().allMatch(Files::exists));
        }
    }

    /** Replaces the empty logs, and enters their ends into the checkpoints. */
    public void write(List<Path> dataFolders) throws IOException {
        Map<TopicPartition, Long> endOffsets = new LinkedHashMap<>();
        Map<TopicPartition, Long> cleanedOffsets = new LinkedHashMap<>();
        for (AgedTopic topic : topics) {
            for (TopicPartition partition : topic.partitions()) {
                List<Path> replicas = replicas(dataFolders, partition).stream()
                        .filter(Files::exists)
                        .toList();
                for (Path replica : replicas) {
                    empty(replica);
                }
                AgedLog.Written log = topic.log(partition).writeTo(replicas);
                written.put(partition, log);
                endOffsets.put(partition, log.logEndOffset());
                if (topic.isCompacted()) {
                    cleanedOffsets.put(partition, log.activeBaseOffset());
                }
            }
        }
        for (Path folder : dataFolders) {
            new CheckpointFile(folder, OffsetCheckpoint.RECOVERY_POINT).enter(endOffsets);
            new CheckpointFile(folder, OffsetCheckpoint.HIGH_WATERMARK).enter(endOffsets);
            new CheckpointFile(folder, OffsetCheckpoint.CLEANER).enter(cleanedOffsets);
        }
    }

    /**
     * Reads the old records of all but the internal topic, with {@code read_committed}.
     *
     * @param connection the settings of a client
     * @return the partitions that have more or fewer of them than were written
     */
    public List<TopicPartition> changedPartitions(Map<String, Object> connection) throws InterruptedException {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.putAll(
                Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10));
        List<TopicPartition> changed = new ArrayList<>();
        try (Consumer<Long, ByteBuffer> consumer =
                new KafkaConsumer<>(settings, new LongDeserializer(), new ByteBufferDeserializer())) {
            for (TopicPartition partition : written.keySet()) {
                if (!partition.topic().equals(AgedTopics.OFFSETS) && !isWhole(consumer, partition)) {
                    changed.add(partition);
                }
            }
        }
        return changed;
    }

    private boolean isWhole(Consumer<Long, ByteBuffer> consumer, TopicPartition partition) throws InterruptedException {
        AgedLog.Written log = written.get(partition);
        consumer.assign(List.of(partition));
        LongAdder found = new LongAdder();
        while (consumer.position(partition) < log.logEndOffset()) {
            long position = consumer.position(partition);
            patience.await("offset " + position + " of " + partition, () -> {
                for (ConsumerRecord<Long, ByteBuffer> record : consumer.poll(Duration.ofMillis(100))) {
                    if (record.offset() < log.logEndOffset() && record.key() == record.offset()) {
                        found.increment();
                    }
                }
                return consumer.position(partition) > position;
            });
        }
        return found.sum() == log.committedRecords();
    }

    private static List<Path> replicas(List<Path> dataFolders, TopicPartition partition) {
        return dataFolders.stream()
                .map(folder -> folder.resolve(partition.toString()))
                .toList();
    }

    private static void empty(Path replica) throws IOException {
        try (Stream<Path> files = Files.list(replica)) {
            for (Path file :
                    files.filter(each -> !each.endsWith("partition.metadata")).toList()) {
                Files.delete(file);
            }
        }
    }
}
