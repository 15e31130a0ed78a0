package io.ottla.bench.history;

import io.ottla.bench.aged.CheckpointFile;
import io.ottla.storage.dirs.OffsetCheckpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** A topic with one replica gets {@code cleanup.policy=compact}, and loses an eighth of each batch. */
public final class Compaction implements Chore {
    private static final double KEPT_SHARE_MIN = 0.85;
    private static final double KEPT_SHARE_MAX = 0.9;

    private final ThreeNodes nodes;
    private final OldTopic topic;
    private final long bytes;
    private final Map<TopicPartition, Long> activeBaseOffsets = new LinkedHashMap<>();

    public Compaction(ThreeNodes nodes, OldTopic topic) throws IOException, InterruptedException {
        this.nodes = nodes;
        this.topic = topic;
        bytes = topic.bytes();
        for (TopicPartition partition : topic.partitions()) {
            Path active =
                    topic.segments(OldTopic.nodeOf(partition, 0), partition).getLast();
            activeBaseOffsets.put(
                    partition, Long.parseLong(active.getFileName().toString().replace(".log", "")));
        }
        topic.evict();
    }

    @Override
    public long coldBytes() {
        return bytes;
    }

    @Override
    public Duration run() throws IOException, InterruptedException {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        var change = new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
        ThreeNodes.answer(
                "the compaction",
                nodes.admin()
                        .incrementalAlterConfigs(Map.of(resource, List.of(change)))
                        .all());
        Duration time = nodes.await("the compaction", this::isDone);
        long keptBytes = topic.bytes();
        if (keptBytes < bytes * KEPT_SHARE_MIN || keptBytes > bytes * KEPT_SHARE_MAX) {
            throw new IllegalStateException("the compaction has kept %d of %d bytes".formatted(keptBytes, bytes));
        }
        return time;
    }

    private boolean isDone() throws IOException {
        Map<TopicPartition, Long> cleaned = new HashMap<>();
        for (Path folder : topic.dataFolders()) {
            cleaned.putAll(new CheckpointFile(folder, OffsetCheckpoint.CLEANER).read());
        }
        return activeBaseOffsets.entrySet().stream()
                .allMatch(active -> cleaned.getOrDefault(active.getKey(), 0L) >= active.getValue());
    }
}
