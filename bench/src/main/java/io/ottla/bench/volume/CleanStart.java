package io.ottla.bench.volume;

import io.ottla.bench.aged.CheckpointFile;
import io.ottla.bench.proc.PageCache;
import io.ottla.bench.volume.Report.Unit;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;

/** Node 1 restarts with none of its files in the page cache. Its disk counts the reads until it is in sync, with the kernel's read-ahead. */
record CleanStart(AgedNodes nodes, Report report) implements Trial {
    @Override
    public void run() throws IOException, InterruptedException {
        awaitCompaction();
        nodes.stop(List.of(1));
        nodes.awaitOut(1);
        long dataBytes = nodes.dataBytes(1);
        SmallDisk disk = nodes.disk(1);
        PageCache.evictAll(disk.folder());
        long bytesBefore = disk.bytesRead();
        long beganNanos = System.nanoTime();
        nodes.start(List.of(1));
        nodes.awaitInSync(AgedNodes.IDS);
        report.atMost("read from the disk", Unit.BYTES, disk.bytesRead() - bytesBefore, dataBytes / 100);
        report.note(
                "time until in sync", Unit.MILLISECONDS, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos));
    }

    /** A node that has just copied its logs would go on to compact them after the start. */
    private void awaitCompaction() throws InterruptedException {
        CheckpointFile cleaned = new CheckpointFile(nodes.node(1).dataFolder(), OffsetCheckpoint.CLEANER);
        for (TopicPartition partition : nodes.topics().keys().partitions()) {
            nodes.await(
                    "the compaction of " + partition,
                    () -> nodes.replica(1, partition).isHalfClean(cleaned.read().getOrDefault(partition, 0L)));
        }
    }
}
