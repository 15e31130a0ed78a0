package io.ottla.bench.volume;

import io.ottla.bench.aged.AgedSize;
import io.ottla.bench.aged.CheckpointFile;
import io.ottla.bench.proc.PageCache;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.accidents.Patience;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.testkit.FreePorts;
import io.ottla.testkit.Tier;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/** One node with its default heap, whose logs are sparse files. For use by one thread. */
final class SparseNode implements AutoCloseable {
    /** An empty partition for writes. */
    static final TopicPartition FRESH = new TopicPartition("fresh", 0);

    /** Has batches of the usual size, and so indexes of the usual size. A quarter of its bytes need room on the disk. */
    static final TopicPartition SMALL_BATCHES = new TopicPartition("small-batches", 0);

    private static final int TOPICS = 10;
    private static final int PARTITIONS_OF_TOPIC = 10;
    private static final int LARGE_VALUE_BYTES = 1_000_000;
    private static final int SMALL_VALUE_BYTES = 16_000;
    private static final int MIB = 1 << 20;

    /** Retention keeps all records, but looks for work often, and deletes files soon. */
    private static final Map<String, String> SETTINGS = Map.of(
            "log.retention.ms", Long.toString(2 * SparseLog.AGE.toMillis()),
            "log.retention.check.interval.ms", "1000",
            "log.segment.delete.delay.ms", "1000");

    private static final Map<String, String> SETTINGS_OF_KAFKA = Map.of("log.initial.task.delay.ms", "0");

    private final ProcessCluster cluster;
    private final List<SparseLog> logs;
    private final String console = "127.0.0.1:" + FreePorts.pick();

    SparseNode(TargetKind kind, Path folder, AgedSize size) {
        logs = logsOf(size.bytes(), System.currentTimeMillis());
        cluster = ProcessCluster.in(folder)
                .size(1)
                .kind(kind)
                .configure(node -> node.with(Tier.hasCheapStarts() ? ReferenceJvm.QUICK : ReferenceJvm.STOCK))
                .set(SETTINGS)
                .set(kind == TargetKind.OTTLA ? Map.of("ottla.console.listener", console) : SETTINGS_OF_KAFKA)
                .create();
    }

    /** The room that the logs need on the disk, with some to spare. */
    static long diskBytes(AgedSize size) {
        return size.bytes() / 128 + 128 * MIB;
    }

    /** The logs have from half to one and a half times the average size. With 1000 GiB, segments have the default size. */
    private static List<SparseLog> logsOf(long sizeBytes, long nowMs) {
        int segmentBytes = Math.clamp(sizeBytes / 1000, MIB, 1024 * MIB);
        ZeroBatch small = new ZeroBatch(SMALL_VALUE_BYTES);
        ZeroBatch large = new ZeroBatch(LARGE_VALUE_BYTES);
        long smallBytes = sizeBytes / 250;
        List<SparseLog> logs = new ArrayList<>();
        logs.add(new SparseLog(SMALL_BATCHES, small, smallBytes / small.sizeBytes(), segmentBytes, nowMs));
        int count = TOPICS * PARTITIONS_OF_TOPIC;
        for (int i = 0; i < count; i++) {
            double logBytes = (sizeBytes - smallBytes) * (0.5 + i / (count - 1.0)) / count;
            TopicPartition partition = new TopicPartition("large-" + i % TOPICS, i / TOPICS);
            logs.add(new SparseLog(
                    partition, large, (long) Math.ceil(logBytes / large.sizeBytes()), segmentBytes, nowMs));
        }
        return List.copyOf(logs);
    }

    /** Creates the topics, and gives them their logs after a clean stop. The node stays down. */
    void fill(Patience patience) throws IOException, InterruptedException, ExecutionException {
        cluster.format();
        cluster.start();
        List<TopicPartition> partitions = new ArrayList<>(List.of(FRESH));
        logs.forEach(log -> partitions.add(log.partition()));
        try (Admin admin = cluster.admin()) {
            admin.createTopics(
                            partitions.stream()
                                    .collect(Collectors.groupingBy(TopicPartition::topic))
                                    .entrySet()
                                    .stream()
                                    .map(topic -> new NewTopic(
                                            topic.getKey(), topic.getValue().size(), (short) 1))
                                    .toList())
                    .all()
                    .get();
        }
        for (TopicPartition partition : partitions) {
            patience.await("the folder of " + partition, () -> Files.exists(folderOf(partition)));
        }
        process().stop();
        for (SparseLog log : logs) {
            log.writeTo(process().dataFolder());
        }
        store(OffsetCheckpoint.RECOVERY_POINT, SparseLog::endOffset);
        store(OffsetCheckpoint.HIGH_WATERMARK, SparseLog::endOffset);
    }

    /** Kills the node. Its recovery points go back to the last roll, where they are in a log that takes writes. */
    void killAsIfWritten() throws IOException {
        process().kill();
        store(OffsetCheckpoint.RECOVERY_POINT, log -> log.baseOffsetOf(log.endOffset() - 1));
    }

    private void store(OffsetCheckpoint checkpoint, ToLongFunction<SparseLog> offset) throws IOException {
        new CheckpointFile(process().dataFolder(), checkpoint)
                .enter(logs.stream().collect(Collectors.toMap(SparseLog::partition, offset::applyAsLong)));
    }

    void evictFiles() throws IOException, InterruptedException {
        PageCache.evictAll(process().dataFolder());
    }

    Target process() {
        return cluster.node(1);
    }

    List<SparseLog> logs() {
        return logs;
    }

    Path folderOf(TopicPartition partition) {
        return process().dataFolder().resolve(partition.toString());
    }

    /** The settings of a client. */
    Map<String, Object> connection() {
        return cluster.connection();
    }

    URI console(String path) {
        return URI.create("http://" + console + path);
    }

    /** Ends the node, and deletes its logs. Its {@code broker.log} stays. */
    @Override
    public void close() throws IOException {
        cluster.close();
        TemporaryFolders.delete(List.of(process().dataFolder()));
    }
}
