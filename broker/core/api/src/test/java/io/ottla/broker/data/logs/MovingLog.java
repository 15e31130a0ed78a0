package io.ottla.broker.data.logs;

import static java.util.Comparator.comparingLong;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.api.log.DeleteRecordsHandler;
import io.ottla.broker.coordinator.guard.LostMarkers;
import io.ottla.broker.coordinator.guard.Markers;
import io.ottla.broker.coordinator.guard.Transactions;
import io.ottla.broker.coordinator.guard.Transactions.Producer;
import io.ottla.broker.coordinator.runtime.DiaryTopic;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.ProducerView;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.message.DeleteRecordsRequest;
import io.ottla.wire.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.ottla.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.ottla.wire.message.FetchResponse.AbortedTransaction;
import io.ottla.wire.message.FetchResponse.PartitionData;
import io.ottla.wire.message.ProduceRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Simulates a compacted log that moves again and again between two data folders. Meanwhile, two producers write to the
 * log. One of them uses transactions. A seed decides every step.
 *
 * <p>A model holds the last committed value of each key. {@link #check} compares the log with the model. Used by
 * {@link MoveModelTest}.
 */
final class MovingLog {
    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);
    private static final List<Path> DIRS =
            List.of(Path.of("/data/a").toAbsolutePath(), Path.of("/data/b").toAbsolutePath());
    private static final long PLAIN_PRODUCER = 7;
    private static final long TRANSACTIONAL_PRODUCER = 8;

    /** A key's last record; the value is null for a tombstone. */
    private record Written(long offset, String value) {}

    private final Random random;
    private final SortedMap<String, Written> committed = new TreeMap<>();
    private final SortedMap<String, Written> undecided = new TreeMap<>();
    private SimulatedBroker broker;
    private Requests requests;
    private Transactions transactions;
    private int sequence;
    private short epoch;
    private int sequenceInEpoch;
    private int values;
    private Path folder;
    /** The target of the last order to move the log; null when a crash may have lost the order. */
    private Path ordered;

    private int moves;

    /** @param configs the topic's configurations: {@code key, value, ...} */
    MovingLog(long seed, String... configs) {
        this.random = new Random(seed);
        use(SimulatedBroker.start(1));
        broker.createTopic("topic", 1, configs);
        folder = partition().log().folder();
    }

    private void use(SimulatedBroker next) {
        ordered = null;
        broker = next;
        requests = new Requests(broker);
        transactions = new Transactions(
                requests, new Markers(broker.service.partitions(), DiaryTopic.coordinators(broker), new LostMarkers()));
    }

    SimulatedDisk disk() {
        return broker.disk;
    }

    /** The number of times that {@link #check} found the log in a new folder. */
    int moves() {
        return moves;
    }

    void step() {
        switch (random.nextInt(21)) {
            case 0, 1, 2, 3, 4 -> append();
            case 5, 6, 7 -> appendInTransaction();
            case 8, 9 -> endTransaction(random.nextInt(3) > 0);
            case 10, 11, 12 -> move();
            case 13, 14 -> broker.advanceByOneStep(1 + random.nextInt(200));
            case 15, 16 -> broker.advance(10_000 + random.nextInt(60_000));
            case 17 -> deleteRecords();
            case 19 -> broker.setClocksBack(random.nextInt(100_000));
            case 18 -> broker.setConfig("topic", "segment.index.bytes", random.nextBoolean() ? "64" : "160");
            default -> startAgain();
        }
    }

    // Writing.

    private void append() {
        BatchBuilder batch = new BatchBuilder().producer(PLAIN_PRODUCER, (short) 0, sequence);
        SortedMap<String, Written> sent = addRecords(batch);
        produce(Requests.produceRequest(-1, "topic", 0, Records.records(batch)));
        sequence += sent.size();
        committed.putAll(sent);
    }

    private void appendInTransaction() {
        BatchBuilder batch = new BatchBuilder()
                .producer(TRANSACTIONAL_PRODUCER, epoch, sequenceInEpoch)
                .transactional();
        SortedMap<String, Written> sent = addRecords(batch);
        produce(Requests.produceRequest(-1, "topic", 0, Records.records(batch)).transactionalId("tx"));
        sequenceInEpoch += sent.size();
        undecided.putAll(sent);
    }

    /** Adds one record for each of a few keys to the batch. */
    private SortedMap<String, Written> addRecords(BatchBuilder batch) {
        broker.settle();
        long offset = partition().log().logEndOffset();
        SortedMap<String, Written> sent = new TreeMap<>();
        int firstKey = random.nextInt(8);
        for (int i = 0; i <= random.nextInt(3); i++) {
            String key = "k" + (firstKey + i);
            String value = random.nextInt(4) == 0 ? null : "v" + values++;
            batch.append(broker.nowMs(), Records.bytes(key), value == null ? null : Records.bytes(value));
            sent.put(key, new Written(offset + i, value));
        }
        return sent;
    }

    private void produce(ProduceRequest request) {
        short error = broker.call(requests.produce, Requests.PRODUCE, request)
                .responses()
                .getFirst()
                .partitionResponses()
                .getFirst()
                .errorCode();
        assertThat(ErrorCode.forCode(error)).isEqualTo(ErrorCode.NONE);
    }

    /** Ends the transaction. The marker raises the producer's epoch, as in version 2 of transactions. */
    private void endTransaction(boolean commit) {
        if (partition().log().producers().firstUndecidedOffset().isEmpty()) {
            return;
        }
        epoch++;
        sequenceInEpoch = 0;
        Producer producer = new Producer(TRANSACTIONAL_PRODUCER, epoch);
        assertThat(transactions.end(
                        commit ? Transactions.commit(producer, 2) : Transactions.abort(producer, 2), PARTITION))
                .isEqualTo(Map.of(PARTITION, ErrorCode.NONE));
        if (commit) {
            undecided.forEach((key, record) ->
                    committed.merge(key, record, (one, other) -> one.offset() > other.offset() ? one : other));
        }
        undecided.clear();
    }

    // Operations on the log.

    /** Orders a move, and runs only a few steps of it. */
    private void move() {
        Path from = partition().log().folder().getParent();
        Path to = DIRS.get(from.equals(DIRS.getFirst()) ? 1 : 0);
        ordered = to;
        broker.service.moves().order(List.of(new ReplicaMoves.Order(PARTITION, to.toString())), codes -> {});
        for (int i = random.nextInt(6); i > 0; i--) {
            broker.advanceByOneStep(1);
        }
    }

    private void deleteRecords() {
        broker.settle();
        long wanted = partition().log().logStartOffset() + random.nextInt(10);
        long offset = random.nextInt(3) == 0
                ? partition().log().highWatermark()
                : Math.min(partition().log().highWatermark(), wanted);
        // The model forgets the records first. If a crash then interrupts the request, startAfterCrash() accepts a log
        // with or without them.
        committed.values().removeIf(record -> record.offset() < offset);
        undecided.values().removeIf(record -> record.offset() < offset);
        DeleteRecordsRequest request = new DeleteRecordsRequest()
                .topics(List.of(new DeleteRecordsTopic()
                        .name("topic")
                        .partitions(List.of(
                                new DeleteRecordsPartition().partitionIndex(0).offset(offset)))));
        broker.call(new DeleteRecordsHandler(broker.service.partitions(), broker.service.logStarts()), 2, request);
        assertThat(partition().log().logStartOffset()).isEqualTo(offset);
    }

    private void startAgain() {
        if (random.nextBoolean()) {
            broker.stop();
            use(broker.startAgain(broker.disk));
        } else {
            use(broker.startAgain(broker.disk.afterKill()));
        }
    }

    /**
     * Starts a new broker after a crash, and checks that no key has an older value than before. The last operation may
     * have succeeded or not. The model therefore takes over the values in the log.
     */
    void startAfterCrash(SimulatedDisk left) {
        use(broker.startAgain(left));
        endTransaction(false);
        undecided.clear();
        SortedMap<String, Written> found = readCommitted();
        committed.forEach((key, last) -> {
            Written now = found.get(key);
            if (now == null) {
                assertThat(last.value()).as("%s is missing", key).isNull();
            } else {
                assertThat(now.offset()).as("%s has an older value", key).isGreaterThanOrEqualTo(last.offset());
            }
        });
        committed.clear();
        committed.putAll(found);
        epoch = partition()
                .log()
                .producers()
                .producer(TRANSACTIONAL_PRODUCER)
                .map(ProducerView::producerEpoch)
                .orElse(epoch);
        sequence = nextSequence(PLAIN_PRODUCER);
        sequenceInEpoch = nextSequence(TRANSACTIONAL_PRODUCER);
    }

    private int nextSequence(long producerId) {
        return partition()
                .log()
                .producers()
                .producer(producerId)
                .map(producer -> producer.lastSequence() + 1)
                .orElse(0);
    }

    // Checking.

    /** Compares the log with the model. Compaction may have removed tombstones from the log. */
    void check() {
        broker.advance(1_000);
        if (ordered != null) {
            assertThat(partition().log().folder().getParent()).isEqualTo(ordered);
        }
        if (!partition().log().folder().equals(folder)) {
            folder = partition().log().folder();
            moves++;
        }
        assertThat(broker.failures.dirs).isEmpty();
        PartitionLog log = partition().log();
        long undecidedFrom = log.producers().firstUndecidedOffset().orElse(log.logEndOffset());
        assertThat(log.lastStableOffset()).isEqualTo(Math.max(log.logStartOffset(), undecidedFrom));
        // Records after an open transaction are not visible yet.
        endTransaction(random.nextBoolean());
        SortedMap<String, Written> found = readCommitted();
        assertThat(committed).containsAllEntriesOf(found);
        committed.forEach((key, record) -> assertThat(record.value() == null || found.containsKey(key))
                .as("%s: %s", key, record)
                .isTrue());
        partition()
                .log()
                .producers()
                .producer(TRANSACTIONAL_PRODUCER)
                .ifPresent(producer -> assertThat(producer.producerEpoch()).isEqualTo(epoch));
    }

    private SortedMap<String, Written> readCommitted() {
        SortedMap<String, Written> found = new TreeMap<>();
        long start = partition().log().logStartOffset();
        long end = partition().log().lastStableOffset();
        long next = start;
        while (next < end) {
            PartitionData fetched = Requests.only(broker.call(
                    requests.fetch,
                    Requests.FETCH,
                    Requests.fetchRequest("topic", Requests.at(0, next)).isolationLevel((byte) 1)));
            assertThat(ErrorCode.forCode(fetched.errorCode())).isEqualTo(ErrorCode.NONE);
            List<RecordBatch> batches = Records.batches(fetched.records());
            assertThat(batches).as("batches from offset %d on", next).isNotEmpty();
            for (BatchRecord record : visible(batches, fetched.abortedTransactions())) {
                if (record.offset() >= start) {
                    found.put(text(record.key()), new Written(record.offset(), text(record.value())));
                }
            }
            next = batches.getLast().nextOffset();
        }
        return found;
    }

    /** The records that a consumer of committed records would return from these batches. */
    private static List<BatchRecord> visible(List<RecordBatch> batches, List<AbortedTransaction> aborted) {
        Queue<AbortedTransaction> toCome = new PriorityQueue<>(comparingLong(AbortedTransaction::firstOffset));
        toCome.addAll(aborted == null ? List.of() : aborted);
        Set<Long> aborting = new HashSet<>();
        List<BatchRecord> visible = new ArrayList<>();
        for (RecordBatch batch : batches) {
            while (!toCome.isEmpty() && toCome.peek().firstOffset() <= batch.lastOffset()) {
                aborting.add(toCome.remove().producerId());
            }
            try (RecordReader records = RecordReader.open(batch, 1 << 20)) {
                while (records.hasNext()) {
                    BatchRecord record = records.next();
                    if (!batch.isControl() && !(batch.isTransactional() && aborting.contains(batch.producerId()))) {
                        visible.add(record);
                    } else if (batch.isControl() && ControlType.of(record) == ControlType.ABORT) {
                        aborting.remove(batch.producerId());
                    }
                }
            }
        }
        return visible;
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null
                ? null
                : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    private Partition partition() {
        return broker.partition("topic", 0);
    }
}
