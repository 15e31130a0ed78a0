package io.ottla.compat.accidents;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** Accidents in which writes to the page cache succeed, but the disk behind it is sick or gone. */
final class SickDisks {
    private static final Duration FOR_GOOD = Duration.ofHours(1);
    private static final Duration STALL = Duration.ofSeconds(40);

    private SickDisks() {}

    /** Gives node 1 two disks, and lets each acknowledgement wait for an fsync. */
    static boolean prepareFlushes(ThreeNodes nodes) throws IOException, InterruptedException {
        for (int id = 1; id <= 3; id++) {
            nodes.configure(id, nodes.node(id).settings().with("log.flush.interval.messages", "1"));
        }
        return Slowness.prepareTwoDisks(nodes);
    }

    /** Returns the longest pause of writes while no sync of any node returns. */
    static Optional<Duration> stalledSyncs(ThreeNodes nodes) throws Exception {
        try (SlowWrites unused1 = stall(nodes.node(1));
                SlowWrites unused2 = stall(nodes.node(2));
                SlowWrites unused3 = stall(nodes.node(3))) {
            Optional<Duration> pause = nodes.numbers().longestTimeToWrite(STALL);
            nodes.operator().findsOnAllNodes("disk-hangs", "no-controller");
            return pause;
        }
    }

    private static SlowWrites stall(Target node) throws IOException {
        return SlowWrites.beginForSyncs(node.settings(), node.dataFolder(), FOR_GOOD);
    }

    /** Returns the time until a producer with timeouts of 1.5 s can write again. */
    static Optional<Duration> slowSyncs(ThreeNodes nodes) throws Exception {
        TargetSettings node = nodes.node(1).settings();
        nodes.letFirstLead(onSecondDisk(nodes));
        try (var _ = SlowWrites.beginForSyncs(node, Slowness.secondDisk(node), Duration.ofSeconds(2))) {
            Optional<Duration> pause = nodes.numbers().timeToWrite();
            nodes.operator().finds("disk-slow", 1);
            return pause;
        }
    }

    /** Returns the time until a consumer has all records. A restarted node reads its old records from the disk. */
    static Optional<Duration> hungReads(ThreeNodes nodes) throws Exception {
        TargetSettings node = nodes.node(1).settings();
        TopicPartition partition = onSecondDisk(nodes);
        nodes.numbers().write(1_200);
        nodes.stop(1);
        nodes.start(1);
        nodes.awaitInSync();
        nodes.letFirstLead(partition);
        Path oldest = Slowness.secondDisk(node).resolve(partition.toString()).resolve("%020d.log".formatted(0));
        try (var _ = SlowWrites.beginForReads(node, oldest, FOR_GOOD)) {
            Optional<Duration> pause = nodes.numbers().read().pause();
            nodes.operator().finds("disk-slow", 1);
            return pause;
        }
    }

    /** Returns the time until another replica leads, and takes writes. */
    static Optional<Duration> removedPartition(ThreeNodes nodes) throws Exception {
        TopicPartition partition = onSecondDisk(nodes);
        nodes.letFirstLead(partition);
        nodes.lose(Slowness.secondDisk(nodes.node(1).settings()).resolve(partition.toString()));
        Optional<Duration> pause = handover(nodes, partition);
        nodes.operator().finds("replica-offline", 1);
        nodes.stop(1);
        nodes.start(1);
        return pause;
    }

    /** As after {@code umount -l}, open files go on working, and the path leads to an empty folder. */
    static Optional<Duration> unmountedDisk(ThreeNodes nodes) throws Exception {
        TopicPartition partition = onSecondDisk(nodes);
        nodes.letFirstLead(partition);
        Path mountPoint = Slowness.secondDisk(nodes.node(1).settings());
        Path volume = Files.move(mountPoint, mountPoint.resolveSibling("unmounted"));
        Files.createDirectory(mountPoint);
        nodes.admin()
                .createTopics(List.of(new NewTopic("later", 4, (short) 3)))
                .all()
                .get();
        Optional<Duration> pause = handover(nodes, partition);
        nodes.operator().finds("folder-offline", 1);
        nodes.stop(1);
        if (Files.exists(mountPoint.resolve("later-0")) || Files.exists(mountPoint.resolve("later-1"))) {
            // The next mount hides these records.
            pause = Optional.empty();
        }
        nodes.lose(mountPoint);
        Files.move(volume, mountPoint);
        nodes.start(1);
        return pause;
    }

    private static TopicPartition onSecondDisk(ThreeNodes nodes) {
        Path disk = Slowness.secondDisk(nodes.node(1).settings());
        return Numbers.PARTITIONS.stream()
                .filter(partition -> Files.exists(disk.resolve(partition.toString())))
                .findFirst()
                .orElseThrow();
    }

    private static Optional<Duration> handover(ThreeNodes nodes, TopicPartition partition) throws InterruptedException {
        return nodes.patience().time(() -> {
            Node leader = nodes.admin()
                    .describeTopics(List.of(partition.topic()))
                    .allTopicNames()
                    .get()
                    .get(partition.topic())
                    .partitions()
                    .get(partition.partition())
                    .leader();
            return nodes.numbers().timeToWrite().isPresent() && leader != null && leader.id() > 1;
        });
    }
}
