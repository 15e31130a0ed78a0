package io.ottla.compat.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.formats.LogDump;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.BackupCommand;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Records of all shapes, as tools that know nothing of Ottla read them. */
class SameRecordsCases extends WithBucket {
    private static final String PLAIN = "plain";
    private static final String COMPACTED = "compacted";
    private static final List<String> COMPRESSIONS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final int BATCH = 20;
    private static final int COMMITTED_BY_FILL = (COMPRESSIONS.size() + 1) * BATCH;
    private static final int DELETED = 7;

    /** The lengths tell null from empty. */
    private static final String ALL_FIELDS = "%t %p %o %T %K:%k [%h] %S:%s";

    private int written;

    @ParameterizedTest
    @EnumSource(TargetKind.class)
    void kcatPrintsTheSameAfterTwoRunsAndARestore(TargetKind kind) {
        Target source = start(kind, settings("source").with("log.cleaner.backoff.ms", "100"));
        Clients.createTopic(source, PLAIN, 2, Map.of());
        createCompacted(source);
        fill(source);
        backup(source, "create");
        fill(source);
        try (Admin admin = Clients.admin(source)) {
            // The log then begins in the middle of a saved batch.
            Clients.get(admin.deleteRecords(Map.of(new TopicPartition(PLAIN, 0), RecordsToDelete.beforeOffset(DELETED)))
                    .all());
        }
        backup(source, "create");
        List<List<String>> before = print(source);
        assertThat(before).extracting(List::size).containsExactly(2 * COMMITTED_BY_FILL - DELETED, 0, 3);
        source.kill();

        Target fresh = start(TargetKind.OTTLA, settings("fresh"));
        backup(fresh, "validate", "--deep");
        backup(fresh, "restore");

        assertThat(print(fresh)).isEqualTo(before);
    }

    @Test
    void kafkasDumpToolReadsAnObject() throws IOException {
        Target source = start(TargetKind.OTTLA, settings("source"));
        Clients.createTopic(source, PLAIN, 1, Map.of());
        fill(source);
        Path path = folder.resolve("backup");
        BackupCommand.at(path.toString()).on(source.bootstrap()).run("create");

        assertThat(dump(path))
                .hasSizeGreaterThan(COMMITTED_BY_FILL)
                .isEqualTo(dump(source.dataFolder().resolve(PLAIN + "-0")));
    }

    private static List<String> dump(Path below) throws IOException {
        try (Stream<Path> files = Files.walk(below)) {
            return LogDump.records(files.filter(file -> file.toString().endsWith(".log"))
                            .sorted()
                            .toList())
                    .stream()
                    .filter(line -> line.startsWith("| offset"))
                    .toList();
        }
    }

    private static List<List<String>> print(Target node) {
        return List.of(
                kcat(node, PLAIN, 0, ALL_FIELDS),
                kcat(node, PLAIN, 1, ALL_FIELDS),
                kcat(node, COMPACTED, 0, ALL_FIELDS));
    }

    /** Leaves a value, a tombstone and another value, with gaps in their offsets. */
    private static void createCompacted(Target node) {
        Clients.createTopic(
                node,
                COMPACTED,
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "60000", "min.cleanable.dirty.ratio", "0"));
        long earlierMs = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
        try (var producer = Clients.producer(node, Map.of())) {
            Stream.of("kept", "kept", "deleted")
                    .forEach(key -> producer.send(new ProducerRecord<>(COMPACTED, 0, earlierMs, key, "value")));
            producer.send(new ProducerRecord<>(COMPACTED, 0, earlierMs, "deleted", (String) null));
            producer.flush();
            producer.send(new ProducerRecord<>(COMPACTED, "last", "rolls the segment"));
        }
        Await.until(() -> kcat(node, COMPACTED, 0, "%o").equals(List.of("1", "3", "4")));
    }

    /** Writes a batch with each compression, an aborted one and a committed one. */
    private void fill(Target node) {
        for (String compression : COMPRESSIONS) {
            try (var producer = Clients.producer(node, Map.of("compression.type", compression, "linger.ms", 10_000))) {
                sendBatch(producer);
            }
        }
        try (var producer = Clients.producer(node, Map.of("transactional.id", "filler"))) {
            producer.initTransactions();
            producer.beginTransaction();
            sendBatch(producer);
            producer.abortTransaction();
            producer.beginTransaction();
            sendBatch(producer);
            producer.commitTransaction();
        }
    }

    private void sendBatch(Producer<String, String> producer) {
        for (int i = 0; i < BATCH; i++) {
            List<String> shapes = Arrays.asList(null, "", "größe-" + written++);
            var record = new ProducerRecord<>(PLAIN, 0, shapes.get(i % 3), shapes.get(i / 3 % 3));
            shapes.subList(0, i % 4)
                    .forEach(shape -> record.headers().add("repeated", shape == null ? null : shape.getBytes(UTF_8)));
            producer.send(record);
        }
        producer.flush();
    }
}
