package io.ottla.broker.data.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.broker.data.partition.SlowDisks;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the compaction of logs on a {@link SimulatedBroker}. */
class CleaningTest {
    private static final int RECORDS = 60;
    /** The small index of a segment is full after a few batches. Then a new segment begins. */
    private static final String[] SMALL_SEGMENTS = {
        "segment.index.bytes", "64", "index.interval.bytes", "0", "min.cleanable.dirty.ratio", "0.1"
    };

    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);

    @Test
    void compactedTopicsKeepTheLastRecordOfEachKey() {
        create("topic", 3);
        for (int partition = 0; partition < 3; partition++) {
            fill("topic", partition);
        }
        broker.advance(60_000);
        for (int partition = 0; partition < 3; partition++) {
            assertThat(broker.partition("topic", partition).log().compactor().cleanedOffset())
                    .isPresent();
            List<String> left = readAll(requests, "topic", partition);
            assertThat(left).hasSizeLessThan(25).contains("57:57", "58:58", "59:59");
            assertThat(left).doesNotContain("0:0", "20:20");
        }
    }

    @Test
    void aFolderWhoseWritesTakeASecondGetsACompactionEveryFiveMinutes() {
        AtomicLong clockMs = new AtomicLong();
        new SlowDisks(broker.shards, () -> clockMs.addAndGet(1_000), dir -> DiskWork::run)
                .watch(broker.service.partitions());
        create("topic", 1);
        LogCompactor compactor = broker.partition("topic", 0).log().compactor();

        fillEachMinute(4);
        assertThat(compactor.cleanedOffset()).isEmpty();
        fillEachMinute(2);
        long cleanedOffset = compactor.cleanedOffset().orElseThrow();
        fillEachMinute(3);
        assertThat(compactor.cleanedOffset()).hasValue(cleanedOffset);
        fillEachMinute(3);
        assertThat(compactor.cleanedOffset().orElseThrow()).isGreaterThan(cleanedOffset);
    }

    private void fillEachMinute(int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            fill("topic", 0);
            broker.advance(60_000);
        }
    }

    @Test
    void aRestartRemembersHowFarLogsAreCompacted() {
        create("topic", 1);
        fill("topic", 0);
        broker.advance(60_000);
        long cleaned =
                broker.partition("topic", 0).log().compactor().cleanedOffset().orElseThrow();
        List<String> left = readAll(requests, "topic", 0);
        broker.stop();

        SimulatedBroker after = broker.startAgain(broker.disk);

        assertThat(after.partition("topic", 0).log().compactor().cleanedOffset())
                .hasValue(cleaned);
        assertThat(readAll(new Requests(after), "topic", 0)).isEqualTo(left);
    }

    @Test
    void topicsWithoutCompactionKeepAllRecords() {
        broker.createTopic("topic", 1, SMALL_SEGMENTS);
        fill("topic", 0);
        broker.advance(60_000);
        assertThat(readAll(requests, "topic", 0)).hasSize(RECORDS);
    }

    @Test
    void aTopicCanBeDeletedWhileItIsCompacted() throws IOException {
        Uuid id = create("topic", 1);
        fill("topic", 0);
        AtomicBoolean deleted = new AtomicBoolean();
        broker.disk.inject((operation, path) -> {
            boolean isCompacting = operation == SimulatedDisk.Operation.CREATE
                    && path.toString().endsWith(".cleaned");
            if (isCompacting && deleted.compareAndSet(false, true)) {
                broker.apply(new RemoveTopicRecord().topicId(id));
                broker.publishWithoutSettling();
            }
            return Optional.empty();
        });
        broker.advance(200_000);
        assertThat(deleted).isTrue();
        assertThat(broker.failures.dirs).isEmpty();
        assertThat(folders()).isEmpty();
    }

    @Test
    void aDamagedLogStaysOnlineButIsNotCompacted() throws IOException {
        create("topic", 1);
        create("other", 1);
        fill("topic", 0);
        fill("other", 0);
        Path folder = broker.partition("topic", 0).log().folder();
        broker.disk.flipBit(folder.resolve("00000000000000000000.log"), 8 * 100);
        broker.advance(60_000);
        assertThat(broker.partition("topic", 0).log().compactor().isUncleanable())
                .isTrue();
        assertThat(broker.partition("topic", 0).log().health().isDamaged()).isTrue();
        assertThat(broker.partition("other", 0).log().compactor().isUncleanable())
                .isFalse();
        assertThat(readAll(requests, "other", 0)).hasSizeLessThan(25);
        assertThat(requests.append("topic", 0, keyed(1)).errorCode()).isEqualTo(ErrorCode.NONE.code());
        assertThat(broker.failures.dirs).isEmpty();
    }

    @Test
    void aCompactionThatRunsOutOfMemoryBlocksNoOtherLog() {
        create("topic", 1);
        create("other", 1);
        fill("topic", 0);
        fill("other", 0);
        Path folder = broker.partition("topic", 0).log().folder();
        broker.disk.inject((operation, path) -> {
            if (path.startsWith(folder) && operation == SimulatedDisk.Operation.READ) {
                throw new OutOfMemoryError("Java heap space");
            }
            return Optional.empty();
        });
        broker.advance(60_000);
        assertThat(broker.partition("other", 0).log().compactor().cleanedOffset())
                .isPresent();
        broker.disk.heal();
        broker.advance(60_000);
        assertThat(broker.partition("topic", 0).log().compactor().cleanedOffset())
                .isPresent();
    }

    @Test
    void retentionStillDeletesFromCompactedLogs() {
        create("topic", 1);
        broker.setConfig("topic", "cleanup.policy", "compact,delete");
        broker.setConfig("topic", "retention.ms", "100000");
        fill("topic", 0);
        broker.advance(60_000);
        assertThat(broker.partition("topic", 0).log().compactor().cleanedOffset())
                .isPresent();
        broker.advance(700_000);
        assertThat(broker.partition("topic", 0).log().logStartOffset()).isEqualTo(RECORDS);
    }

    private Uuid create(String topic, int partitions) {
        Uuid id = broker.createTopic(topic, partitions, SMALL_SEGMENTS);
        broker.setConfig(topic, "cleanup.policy", "compact");
        return id;
    }

    private void fill(String topic, int partition) {
        for (int i = 0; i < RECORDS; i++) {
            assertThat(requests.append(topic, partition, keyed(i)).errorCode()).isZero();
        }
    }

    private BufferRecords keyed(int i) {
        return Records.records(
                new BatchBuilder().append(broker.nowMs(), Records.bytes("key" + i % 7), Records.bytes("" + i)));
    }

    /** Reads a partition from its beginning. A record is listed as {@code offset:value}. */
    private List<String> readAll(Requests from, String topic, int partition) {
        List<String> all = new ArrayList<>();
        long next = 0;
        while (next < RECORDS) {
            List<String> read = Records.values(from.read(topic, partition, next).records());
            assertThat(read).as("records from %d on", next).isNotEmpty();
            all.addAll(read);
            next = Long.parseLong(read.getLast().split(":", -1)[0]) + 1;
        }
        return all;
    }

    private List<String> folders() throws IOException {
        List<String> folders = new ArrayList<>();
        for (Path dir : List.of(Path.of("/data/a"), Path.of("/data/b"))) {
            for (String name : broker.disk.list(dir)) {
                Optional.of(name).filter(entry -> entry.startsWith("topic")).ifPresent(folders::add);
            }
        }
        return folders;
    }
}
