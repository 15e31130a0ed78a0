package io.ottla.broker.api.share;

import static io.ottla.broker.api.share.SimulatedQueue.ACCEPT;
import static io.ottla.broker.api.share.SimulatedQueue.REJECT;
import static io.ottla.broker.api.share.SimulatedQueue.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.share.SimulatedQueue.Worker;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A share group with {@code ottla.share.order=key}. A record's value is its key, and "-" stands for no key. */
class OrderedQueueTest {
    private SimulatedQueue queue = ordered(StateBudget.unlimited());

    private static SimulatedQueue ordered(StateBudget budget) {
        SimulatedQueue queue = new SimulatedQueue(SimulatedBroker.start(2), Optional.empty(), budget);
        queue.set("share.auto.offset.reset", "earliest");
        queue.set("ottla.share.order", "key");
        return queue;
    }

    private void append(Compression compression, String keys) {
        append(0, compression, keys);
    }

    private void append(int partition, Compression compression, String keys) {
        BatchBuilder batch = new BatchBuilder().compression(compression);
        for (String key : keys.strip().split(" ", -1)) {
            batch.append(queue.broker.nowMs(), key.equals("-") ? null : Records.bytes(key), Records.bytes(key));
        }
        queue.requests.append(SimulatedQueue.TOPIC, partition, Records.records(batch));
    }

    private static List<String> values(Worker worker) {
        return Records.values(worker.answers().getFirst().records());
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void aWorkerGetsTheFirstRecordOfEachKeyAndNoOther(Compression compression) {
        append(compression, "a a b - -");
        append(compression, "b c");

        Worker worker = queue.worker(0).fetch();

        assertThat(worker.acquired()).containsExactly("0:0-0 x1", "0:2-4 x1", "0:6-6 x1");
        assertThat(values(worker)).containsExactly("0:a", "2:b", "3:-", "4:-", "6:c");
    }

    @Test
    void withoutRoomForRecordsAWorkerGetsWholeBatches() {
        queue = ordered(new StateBudget(1 << 20, kind -> {}));
        String big = "x".repeat(200_000);
        append(Compression.LZ4, "a a " + big + " " + big);

        Worker worker = queue.worker(0).fetch();

        assertThat(worker.acquired()).containsExactly("0:0-0 x1", "0:2-2 x1");
        assertThat(values(worker)).hasSize(4);
    }

    @Test
    void aStoredAcknowledgementWakesAWaitingWorker() {
        append(Compression.NONE, "a a");
        Worker first = queue.worker(0).fetch();
        Worker second = queue.worker(0).fetch();
        queue.states.hold();

        first.acknowledge(0, ACCEPT);
        assertThat(second.waits()).isTrue();
        queue.letStatesAnswer();

        assertThat(second.acquired()).containsExactly("0:1-1 x1");
    }

    @Test
    void aNewRecordWakesAWaitingWorkerOnlyIfItIsFree() {
        append(Compression.NONE, "a");
        queue.worker(0).fetch();
        Worker second = queue.worker(0).fetch();

        append(Compression.NONE, "a");
        assertThat(second.waits()).isTrue();
        append(Compression.NONE, "b");

        assertThat(second.acquired()).containsExactly("0:2-2 x1");
    }

    @Test
    void aBackOffHoldsOnlyItsKey() {
        queue.set("ottla.share.retry.backoff.ms", "5000");
        append(Compression.NONE, "a b a b");
        Worker worker = queue.worker(0).fetch().acknowledge(0, RELEASE).acknowledge(1, ACCEPT);

        assertThat(worker.fetch().acquired()).containsExactly("0:3-3 x1");
        assertThat(worker.fetch().waits()).isTrue();
        queue.broker.advance(5_000);

        assertThat(worker.acquired()).containsExactly("0:0-0 x2");
    }

    @Test
    void aDeadLetterFreesItsKeyWhenItIsWritten() {
        queue.set("errors.deadletterqueue.topic.name", "dlq.orders");
        append(Compression.NONE, "a a");
        Worker worker = queue.worker(0).fetch().acknowledge(0, REJECT).fetch();
        assertThat(worker.waits()).isTrue();

        queue.letters.removeFirst().run();
        queue.broker.settle();

        assertThat(worker.acquired()).containsExactly("0:1-1 x1");
    }

    @Test
    void theOrderCanBeginAndEndWhileRecordsAreOut() {
        queue.set("ottla.share.order", "none");
        append(Compression.NONE, "a a");
        Worker worker = queue.worker(0).fetch();
        queue.set("ottla.share.order", "key");
        append(Compression.NONE, "a b");
        assertThat(queue.worker(0).fetch().acquired()).containsExactly("0:3-3 x1");

        worker.acknowledge(1, RELEASE).acknowledge(0, RELEASE);
        assertThat(worker.fetch().acquired()).containsExactly("0:0-0 x2");
        queue.set("ottla.share.order", "none");

        assertThat(worker.fetch().acquired()).containsExactly("0:1-1 x2", "0:2-2 x1");
    }

    @Test
    void aBatchThatIsLargerThanTheWindowIsReadInParts() {
        queue.set("share.partition.max.record.locks", "100");
        append(
                Compression.LZ4,
                IntStream.range(0, 250).mapToObj(number -> "k" + number % 125).collect(Collectors.joining(" ")));
        Worker worker = queue.worker(0);
        List<Long> offsets = new ArrayList<>();

        while (offsets.size() < 250) {
            List<Long> got = values(worker.fetch()).stream()
                    .map(text -> Long.valueOf(text.split(":", 2)[0]))
                    .toList();
            assertThat(got).hasSizeBetween(1, 200);
            got.forEach(offset -> worker.acknowledge(offset, ACCEPT));
            offsets.addAll(got);
        }

        assertThat(offsets).doesNotHaveDuplicates().hasSize(250);
    }

    @Test
    void aGroupThatBeginsOnAnEmptyPartitionGetsItsRecords() {
        queue.states.stored = new ShareState(1, ShareStates.UNKNOWN, List.of());
        Worker worker = queue.worker(0).fetch();

        append(Compression.NONE, "a a b");

        assertThat(worker.acquired()).containsExactly("0:0-0 x1", "0:2-2 x1");
    }

    @Test
    void theKeysOfABacklogLeaveRoomInTheBudget() {
        String keys = IntStream.range(0, 2_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));
        append(0, Compression.NONE, keys);
        append(1, Compression.NONE, keys);
        var name = queue.broker.partition(SimulatedQueue.TOPIC, 0).name();
        StateBudget budget =
                queue.broker.service.partitions().wiringOf(name).environment().budget();
        long lineBytes = budget.limitBytes() / 4 * 3;
        budget.open(StateKind.SESSIONS).set(lineBytes - budget.usedBytes() - 600_000);

        queue.worker(0, 1).fetch(request -> request.maxRecords(1));

        assertThat(budget.usedBytes()).isLessThan(lineBytes);
        for (int partition = 0; partition < 2; partition++) {
            assertThat(queue.worker(partition).fetch().acquired()).isNotEmpty();
        }
    }
}
