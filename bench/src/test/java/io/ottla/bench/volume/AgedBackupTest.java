package io.ottla.bench.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.bench.aged.AgedSize;
import io.ottla.bench.aged.AgedTopics;
import io.ottla.bench.aged.Aging;
import io.ottla.compat.accidents.Patience;
import io.ottla.compat.accidents.StoredLog;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.BackupCommand;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.aged.Content;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Saves an aged cluster, and restores it into a new node, in a heap of 128 MB. {@code -Daged.size=10g} sets the size. */
@Tag("long")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class AgedBackupTest {
    private static final int GROUPS_OF_REQUEST = 500;

    private final AgedTopics topics = new AgedTopics(
            AgedSize.parse(System.getProperty("aged.size", "200m")),
            Long.getLong("ottla.seed", 1),
            System.currentTimeMillis());

    @TempDir
    private Path folder;

    @Test
    void allBatchesAndOffsetsArrive() throws Exception {
        assumeTrue(AgedNodes.arePossible(), AgedNodes.NEEDS);
        BackupCommand backup = BackupCommand.at(folder.resolve("backup").toString());
        Aging aging;
        Map<TopicPartition, Long> batches;
        Map<String, String> offsets;
        try (AgedNodes nodes = new AgedNodes(TargetKind.OTTLA, folder, topics, new Patience(Duration.ofMinutes(4)))) {
            aging = nodes.found();
            run(backup.on(nodes.node(1).bootstrap()), "create");
            // The second run also has the first one's point in its heap.
            assertThat(run(backup.on(nodes.node(1).bootstrap()), "create")).contains("New: 0 bytes");
            batches = batchesOf(nodes.node(1));
            offsets = offsetsOf(nodes.admin());
        }
        assertThat(offsets).containsKey(Content.group(7));
        run(backup, "validate", "--deep");

        try (Target fresh = TargetKind.OTTLA.create(TargetSettings.in(folder.resolve("fresh")))) {
            fresh.start();
            run(backup.on(fresh.bootstrap()), "restore");

            Map<String, Object> client = Map.of("bootstrap.servers", fresh.bootstrap());
            assertThat(aging.changedPartitions(client)).isEmpty();
            try (Admin admin = Admin.create(client)) {
                assertThat(offsetsOf(admin)).isEqualTo(offsets);
            }
            fresh.stop();
            assertThat(batchesOf(fresh)).isEqualTo(batches);
        }
    }

    private static String run(BackupCommand backup, String... words) {
        ToolResult result = ToolProcess.run(backup.line(words), null, Duration.ofHours(1));
        assertThat(result.exitCode()).as("%s", result).isZero();
        System.out.println(result.text());
        return result.text();
    }

    /** A digest of the offsets and CRCs of each partition's batches. A restore may add empty ones. */
    private Map<TopicPartition, Long> batchesOf(Target node) throws IOException {
        Map<TopicPartition, Long> digests = new HashMap<>();
        for (TopicPartition partition : topics.all().stream()
                .filter(topic -> topic.name().matches(AgedTopics.NAMES))
                .flatMap(topic -> topic.partitions().stream())
                .toList()) {
            for (Path segment : new StoredLog(node.dataFolder().resolve(partition.toString())).segments()) {
                for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)))
                        .batches()) {
                    if (batch.countOrNull() > 0) {
                        digests.merge(
                                partition,
                                (batch.baseOffset() << Integer.SIZE) + batch.checksum(),
                                (sum, next) -> 31 * sum + next);
                    }
                }
            }
            assertThat(digests).containsKey(partition);
        }
        return digests;
    }

    private Map<String, String> offsetsOf(Admin admin) throws Exception {
        List<String> groups = admin.listGroups().all().get().stream()
                .map(GroupListing::groupId)
                .filter(id -> id.matches(AgedTopics.NAMES))
                .toList();
        List<TopicPartition> partitions = topics.events().partitions();
        Map<String, String> offsets = new HashMap<>();
        for (int from = 0; from < groups.size(); from += GROUPS_OF_REQUEST) {
            var asked = groups.stream()
                    .skip(from)
                    .limit(GROUPS_OF_REQUEST)
                    .collect(Collectors.toMap(id -> id, id -> new ListConsumerGroupOffsetsSpec()));
            admin.listConsumerGroupOffsets(asked)
                    .all()
                    .get()
                    .forEach((id, committed) -> offsets.put(
                            id,
                            partitions.stream()
                                    .map(each -> committed.get(each).offset())
                                    .toList()
                                    .toString()));
        }
        return offsets;
    }
}
