package io.ottla.broker.data.share.flight;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.storage.Backoff;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What the records that wait for their key cost, and which records pass them. */
class KeyBacklogTest {
    private static final int LOCKS = 100;
    private static final int RANGES_MAX = 300;
    private static final ShareLimits LIMITS =
            new ShareLimits(1_000, 5, LOCKS, true, true, new Backoff(0, 0), true, new Lookahead(10_000, RANGES_MAX));

    private final NavigableMap<Long, Keys.Entry> log = new TreeMap<>();
    private final NaiveStore store = new NaiveStore();
    private SharePartition<String> partition = SharePartition.resume(store.read(), 0, LIMITS, 0);

    /** @param step the distance between the records' offsets */
    private void append(int count, int step, IntFunction<String> keyOf) {
        for (int index = 0; index < count; index++) {
            long offset = log.isEmpty() ? 0 : log.lastKey() + step;
            log.put(offset, new Keys.Entry(offset, new RecordKey(keyOf.apply(index), 0, 0)));
        }
    }

    private void storeAll() {
        Optional<StateWrite> write = partition.takeEffects().write();
        while (write.isPresent()) {
            store.apply(write.get());
            partition.written(ErrorCode.NONE, null, 0);
            write = partition.takeEffects().write();
        }
    }

    /** Fetches and reads keys until neither brings more. */
    private List<Long> fetchAll() {
        List<Long> got = new ArrayList<>();
        while (true) {
            Selection selection = partition.select(new Demand(1_000, 1_000, true));
            while (selection.wantsMore()) {
                selection.offer(selection.nextOffset(), selection.nextOffset(), false);
            }
            partition
                    .acquire("member", selection, 0)
                    .forEach(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                            .forEach(got::add));
            long first = partition.firstUnknownOffset();
            long end = Math.min(partition.roomEndOffset(), log.lastKey() + 1);
            if (first >= end) {
                return got;
            }
            partition.addKeys(
                    new Keys(first, end, List.copyOf(log.subMap(first, end).values())));
        }
    }

    private void accept(long offset) {
        partition.acknowledge(
                "member", List.of(OnSharePartition.range(offset, offset, OnSharePartition.ACCEPT)), "", 0);
        storeAll();
    }

    @Test
    void aCompactedLogFillsTheWindowWithRecords() {
        append(2 * LOCKS, 50, index -> "key " + index);

        assertThat(fetchAll()).hasSize(LOCKS);
    }

    @Test
    void theMarkersOfTransactionsInABacklogAreNotStored() {
        append(5_000, 2, index -> "hot");
        append(1, 2, index -> "quiet");

        assertThat(fetchAll()).containsExactly(0L, 10_000L);
        accept(10_000);

        assertThat(store.read().batches()).hasSize(2);
    }

    @Test
    void aNewLeaderPassesTheBacklogAndTheFinishedRecords() {
        append(1_000, 1, index -> "hot");
        append(2, 1, index -> "quiet");
        fetchAll();
        accept(1_000);

        partition = SharePartition.resume(store.read(), 1, LIMITS, 0);

        assertThat(fetchAll()).containsExactly(0L, 1_001L);
    }

    @Test
    void aKeyBetweenTheRecordsOfAStuckOneStopsBeforeTheStoredStateIsTooLarge() {
        append(4_000, 1, index -> index % 2 == 0 ? "stuck" : "busy");
        int acceptedCount = 0;

        for (List<Long> got = fetchAll(); !got.isEmpty(); got = fetchAll(), acceptedCount++) {
            accept(got.getLast());
        }

        assertThat(acceptedCount).isEqualTo(RANGES_MAX);
        assertThat(partition.withholdsAllBelow(4_000)).isTrue();
        assertThat(partition.oldestHotBacklog().orElseThrow().key().text()).isEqualTo("stuck");
        accept(0);
        assertThat(fetchAll()).containsExactly(2L, 2L * RANGES_MAX + 1);
    }

    @Test
    void theLimitForRangesFollowsTheSizeOfASnapshot() {
        assertThat(Lookahead.within(1_048_588, 2_000).rangesMax()).isEqualTo(20_000);
        assertThat(Lookahead.within(300_000, 2_000).rangesMax()).isEqualTo(5_000);
        assertThat(Lookahead.within(100_000, 2_000).rangesMax()).isZero();
    }

    @Test
    void aDeadLetterThatEndsBeforeItsKeyIsReadHoldsTheKeyUntilItIsStored() {
        append(3, 1, index -> index == 0 ? "other" : "key");
        store.apply(new StateWrite(0, 0, 0, 0, List.of(new StateBatch(1, 1, (byte) 3, (short) 1))));
        partition = SharePartition.resume(store.read(), 1, LIMITS, 0);
        partition.deadLettersWritten(partition.takeEffects().deadLetters());

        assertThat(fetchAll()).containsExactly(0L);
        storeAll();
        assertThat(fetchAll()).containsExactly(2L);
    }

    @Test
    void aDeletedRecordHoldsItsKeyUntilThatIsStored() {
        append(4, 1, index -> "key");
        fetchAll();
        partition.acknowledge("member", List.of(OnSharePartition.range(0, 0, OnSharePartition.ACCEPT)), "", 0);
        partition.takeEffects();

        partition.logStartsAt(3);
        partition.written(ErrorCode.NONE, null, 0);

        assertThat(fetchAll()).isEmpty();
        storeAll();
        assertThat(fetchAll()).containsExactly(3L);
    }
}
