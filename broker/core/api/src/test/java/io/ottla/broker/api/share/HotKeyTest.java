package io.ottla.broker.api.share;

import static io.ottla.broker.api.share.SimulatedQueue.ACCEPT;
import static io.ottla.broker.api.share.SimulatedQueue.REJECT;
import static io.ottla.broker.api.share.SimulatedQueue.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.share.SimulatedQueue.Worker;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Signs;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A group that keeps each key's order, while one key has a long backlog. A record's value begins with its key. */
@Tag("full")
@Guarantee("hot-key")
class HotKeyTest {
    private static final int BATCH_RECORDS = 500;
    private static final int LOOKAHEAD = 250_000;

    private SimulatedQueue queue = ordered(StateBudget.unlimited());
    private String padding = "";

    private static SimulatedQueue ordered(StateBudget ofKeptRecords) {
        SimulatedQueue queue = new SimulatedQueue(SimulatedBroker.start(1), Optional.empty(), ofKeptRecords);
        queue.set("ottla.share.order", "key");
        return queue;
    }

    private void append(int count, IntFunction<String> keyOf) {
        for (int first = 0; first < count; first += BATCH_RECORDS) {
            BatchBuilder batch = new BatchBuilder().compression(Compression.LZ4);
            for (int index = first; index < Math.min(count, first + BATCH_RECORDS); index++) {
                String key = keyOf.apply(index);
                batch.append(queue.broker.nowMs(), Records.bytes(key), Records.bytes(key + padding));
            }
            queue.requests.append(TOPIC, 0, Records.records(batch));
        }
    }

    private static List<String> values(Worker worker) {
        return Records.values(worker.answers().getFirst().records());
    }

    private StateBudget budget() {
        var name = queue.broker.partition(TOPIC, 0).name();
        return queue.broker.service.partitions().wiringOf(name).environment().budget();
    }

    private List<String> holdUps() {
        return queue.shares.holdUps().stream().map(Signs::of).map(Sign::detail).toList();
    }

    @Test
    void quietKeysPassABacklogThatTakesLittleMemory() {
        append(100_000, index -> "hot");
        append(50, index -> "quiet " + index);
        long usedBytes = budget().usedBytes();

        assertThat(queue.worker(0).fetch().acquired()).containsExactly("0:0-0 x1");
        Worker second = queue.worker(0).fetch();

        assertThat(second.waits()).isFalse();
        assertThat(second.acquired()).containsExactly("0:100000-100049 x1");
        assertThat(budget().usedBytes() - usedBytes).isLessThan(50_000);
        queue.broker.advance(12_000);
        assertThat(holdUps()).isEmpty();
    }

    @Test
    void quietKeysPassSeveralBacklogs() {
        append(30_000, index -> index % 10_000 == 9_999 ? "quiet " + index : "hot " + index % 3);

        queue.worker(0).fetch();

        List<String> acquired = new ArrayList<>();
        for (Worker worker = queue.worker(0); !worker.fetch().waits(); ) {
            acquired.addAll(worker.acquired());
        }
        assertThat(acquired).containsExactly("0:9999-9999 x1", "0:19999-19999 x1", "0:29999-29999 x1");
    }

    @Test
    void aLoneWorkerGetsTheQuietKeysAlthoughTheHotOneHasFilledTheRoomForRecords() {
        queue = ordered(new StateBudget(2 << 20, kind -> {}));
        padding = " ".repeat(200);
        append(5_000, index -> "hot");
        append(BATCH_RECORDS, index -> index == 0 ? "quiet" : "hot");
        Worker worker = queue.worker(0).fetch().acknowledge(0, ACCEPT).fetch();
        assertThat(worker.acquired()).containsExactly("0:1-1 x1");

        worker.acknowledge(1, ACCEPT).fetch();

        assertThat(worker.acquired()).containsExactly("0:2-2 x1", "0:5000-5000 x1");
        assertThat(values(worker)).hasSize(2);
    }

    @Test
    void recordsThatWereReadAheadComeWithoutTheRestOfTheirBatch() {
        queue.set("share.partition.max.record.locks", "100");
        append(1_000, index -> "hot");
        Worker worker = queue.worker(0);
        int wholeBatches = 0;

        for (int offset = 0; offset < 1_000; offset++) {
            assertThat(worker.fetch().acquired()).containsExactly("0:%d-%d x1".formatted(offset, offset));
            wholeBatches += values(worker).size() > 1 ? 1 : 0;
            worker.acknowledge(offset, ACCEPT);
        }

        assertThat(wholeBatches).isLessThan(10);
    }

    @Test
    void finishedRecordsBehindAStuckOneLeaveTheWindow() {
        queue.set("share.partition.max.record.locks", "100");
        append(1, index -> "stuck");
        queue.worker(0).fetch();
        append(1_000, index -> "quiet " + index);
        Worker worker = queue.worker(0);

        for (int offset = 1; offset <= 1_000; offset++) {
            assertThat(worker.fetch(request -> request.maxRecords(1)).waits()).isFalse();
            worker.acknowledge(offset, offset % 2 == 0 ? ACCEPT : REJECT);
        }

        assertThat(queue.states.writes.getLast().batches())
                .singleElement()
                .matches(batch -> batch.firstOffset() == 1 && batch.lastOffset() == 1_000);
    }

    @Test
    void theWarningLastsWhileAKeyFillsTheLookahead() {
        append(LOOKAHEAD + 1_000, index -> "hot");
        append(1, index -> "quiet");
        Worker worker = queue.worker(0).fetch();
        Worker idle = queue.worker(0).fetch();
        queue.broker.advance(12_000);
        assertThat(idle.waits()).isTrue();
        assertThat(holdUps()).containsExactly("0 hot");
        idle.disconnect();

        for (int offset = 0; offset < 20; offset++) {
            worker.acknowledge(offset, ACCEPT);
            queue.broker.advance(1_000);
            assertThat(holdUps()).hasSize(1);
            worker.fetch();
        }

        // The warning's advice: the worker is mended, and works quickly.
        for (int offset = 20; offset < 1_010; offset++) {
            worker.acknowledge(offset, ACCEPT).fetch(request -> request.maxRecords(1));
        }
        assertThat(queue.worker(0).fetch().acquired()).containsExactly("0:251000-251000 x1");
        queue.broker.advance(7_000);
        assertThat(holdUps()).isEmpty();
    }

    @Test
    void aWindowFullOfOtherKeysBlamesNoKey() {
        queue.set("share.partition.max.record.locks", "100");
        append(1_000, index -> "key " + Math.max(1, index));
        Worker worker = queue.worker(0).fetch().fetch().fetch();

        queue.broker.advance(12_000);

        assertThat(worker.waits()).isTrue();
        assertThat(holdUps()).isEmpty();
    }

    @Test
    void aTightBudgetStopsTheLookaheadUntilItIsRaised() {
        append(5_000, index -> "hot");
        append(1, index -> "quiet");
        Account others = budget().open(StateKind.SESSIONS);
        others.set(budget().limitBytes() / 10 * 6);
        queue.worker(0).fetch();
        Worker idle = queue.worker(0).fetch();
        queue.broker.advance(12_000);
        assertThat(holdUps()).containsExactly("0 hot");

        others.set(0);
        queue.broker.advance(7_000);

        assertThat(idle.acquired()).containsExactly("0:5000-5000 x1");
        assertThat(holdUps()).isEmpty();
    }
}
