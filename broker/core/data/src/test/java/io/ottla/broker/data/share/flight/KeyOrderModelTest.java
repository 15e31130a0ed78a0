package io.ottla.broker.data.share.flight;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.storage.Backoff;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ShareFetchResponse.AcquiredRecords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Gives random commands to a share partition that keeps each key's order. A record must be given out only when the
 * coordinator has each earlier one of its key as finished, and then it must be on offer, unless a limit is reached. Runs
 * have hot keys, stuck records, gaps as from transactions or compaction, and a first leader that knows no order.
 */
@Guarantee("order-by-key")
class KeyOrderModelTest {
    private static final int COMMANDS = 500;
    private static final int DRAIN_PAUSE_MS = 100_000;

    @Test
    @Seeded(200)
    void aRecordIsFreeExactlyWhenTheEarlierOnesAreStoredAsFinished(Seeds seeds) {
        seeds.forEach(seed -> new Run(new Random(seed)).run());
    }

    @Test
    void storedNeighboursThatComeToBeAlikeCountAsOneRange() {
        new Run(new Random(1_040)).run();
    }

    private static final class Run {
        private final Random random;
        private final ShareLimits limits;
        private final int keyCount;
        private final int hotPercent;
        private final int gapPercent;
        private final int gapSizeMax;
        private final NaiveStore store = new NaiveStore();
        private final List<Runnable> commands = new ArrayList<>();
        /** The records of the log. The offsets between them have none. */
        private final NavigableMap<Long, Keys.Entry> log = new TreeMap<>();
        /** The members that have got each record last, and have not acknowledged it. */
        private final NavigableMap<Long, String> holders = new TreeMap<>();

        private final List<DeadLetters.Range> letters = new ArrayList<>();
        private SharePartition<String> partition;
        private StateWrite write;
        private long endOffset;
        private long logStartOffset;
        private long nowMs;

        /** Members hold the first record until the drain, and its lock does not end. */
        private final boolean isFirstStuck;

        Run(Random random) {
            this.random = random;
            keyCount = random.nextInt(1, 12);
            hotPercent = 45 * random.nextInt(3);
            gapPercent = 10 + 45 * random.nextInt(3);
            gapSizeMax = random.nextBoolean() ? 1 : 12;
            isFirstStuck = random.nextInt(3) == 0;
            limits = anyLimits();
            partition = SharePartition.resume(store.read(), 0, limits, nowMs);
            add(2, 8, this::append);
            add(3, 10, this::readKeys);
            add(10, 20, () -> fetch("member " + random.nextInt(3), random.nextInt(1, 8)));
            add(10, 20, this::acknowledge);
            add(5, 20, () -> endWrite(true));
            add(0, 2, () -> endWrite(false));
            add(2, 6, () -> pass(50L * random.nextInt(10)));
            add(1, 5, this::writeLetters);
            add(0, 2, this::changeLeader);
            add(0, 1, this::moveLogStart);
        }

        private ShareLimits anyLimits() {
            return new ShareLimits(
                    isFirstStuck ? DRAIN_PAUSE_MS : 100 * random.nextInt(1, 20),
                    random.nextInt(2, 6),
                    random.nextInt(3, 40),
                    true,
                    random.nextBoolean(),
                    new Backoff(50 * random.nextInt(3), 400),
                    true,
                    new Lookahead(
                            random.nextBoolean() ? 1_000 : random.nextInt(30),
                            random.nextBoolean() ? 1_000 : random.nextInt(6)));
        }

        /** Stores any states for some of the first records, as a leader without the order leaves them. */
        private void beginWithoutOrder() {
            List<StateBatch> batches = new ArrayList<>();
            while (endOffset < limits.recordLocksMax()) {
                append();
            }
            for (long offset = 0; offset < limits.recordLocksMax(); offset++) {
                if (random.nextBoolean()) {
                    batches.add(new StateBatch(
                            offset,
                            offset,
                            (byte) List.of(0, 2, 3, 4).get(random.nextInt(4)).intValue(),
                            (short) 1));
                }
            }
            store.apply(new StateWrite(0, 0, 0, 0, batches));
            changeLeader();
            partition.storeStart();
        }

        private void add(int weightMin, int weightMax, Runnable command) {
            commands.addAll(Collections.nCopies(random.nextInt(weightMin, weightMax + 1), command));
        }

        void run() {
            if (random.nextInt(4) == 0) {
                beginWithoutOrder();
            }
            for (int step = 0; step < COMMANDS; step++) {
                commands.get(random.nextInt(commands.size())).run();
                takeEffects();
            }
            // No key stays blocked, and each record that is free comes.
            for (int round = 0; store.read().startOffset() < endOffset; round++) {
                assertThat(round).as("rounds until the end").isLessThan(5 * (int) endOffset + 10);
                drainOnce();
            }
            assertThat(partition.spanCount()).isZero();
        }

        private void drainOnce() {
            pass(DRAIN_PAUSE_MS);
            pass(DRAIN_PAUSE_MS);
            settle();
            pass(DRAIN_PAUSE_MS);
            List<Long> got = new ArrayList<>();
            do {
                settle();
                while (partition.nextFetchOffset() != SharePartition.NO_OFFSET) {
                    got.addAll(fetch("last", 100));
                }
            } while (readKeys());
            assertThat(got).containsAll(due(got.size()));
            got.forEach(offset -> acknowledge(offset, OnSharePartition.ACCEPT));
            settle();
        }

        /** The free records that no limit may withhold, while members hold so many. */
        private List<Long> due(int heldCount) {
            long startOffset = partition.startOffset();
            List<Long> unfinished = log.tailMap(startOffset).keySet().stream()
                    .filter(offset -> !isFinished(offset))
                    .toList();
            long readCount = unfinished.stream()
                    .filter(offset -> offset < partition.firstUnknownOffset())
                    .count();
            long triedCount =
                    unfinished.stream().filter(store.entries::containsKey).count();
            boolean isFull = readCount >= limits.recordLocksMax()
                    && (heldCount + triedCount >= limits.recordLocksMax()
                            || readCount - heldCount >= limits.lookahead().recordsMax());
            long dueEndOffset = Math.min(
                    isFull ? partition.firstUnknownOffset() : endOffset,
                    storedRangeCount() >= limits.lookahead().rangesMax()
                            ? startOffset + limits.recordLocksMax()
                            : endOffset);
            return unfinished.stream()
                    .filter(offset -> offset < dueEndOffset && isFree(offset))
                    .toList();
        }

        private long storedRangeCount() {
            return store.read().batches().stream()
                    .filter(batch -> RecordState.ofStored(batch.deliveryState()).isFinished())
                    .count();
        }

        private void settle() {
            for (takeEffects(); write != null || !letters.isEmpty(); takeEffects()) {
                endWrite(true);
                writeLetters();
            }
        }

        private void append() {
            for (int count = random.nextInt(1, 6); count > 0; count--) {
                int number = random.nextInt(100) < hotPercent ? random.nextInt(2) : random.nextInt(keyCount);
                var key = random.nextInt(16) == 0 ? null : new RecordKey("key " + number, 5, 0);
                log.put(endOffset, new Keys.Entry(endOffset, key));
                endOffset += random.nextInt(100) < gapPercent ? 2 + random.nextInt(gapSizeMax) : 1;
            }
        }

        /** Reads as the leader does: it goes past the room to the end of a batch, but takes no more than a window. */
        private boolean readKeys() {
            long first = partition.firstUnknownOffset();
            boolean hasRoom = first < Math.min(partition.roomEndOffset(), endOffset);
            if (hasRoom) {
                long end = Math.min(endOffset, first + random.nextInt(1, limits.recordLocksMax() + 1));
                partition.addKeys(
                        new Keys(first, end, List.copyOf(log.subMap(first, end).values())));
            }
            return hasRoom;
        }

        private List<Long> fetch(String member, int maxRecords) {
            Selection selection = partition.select(new Demand(maxRecords, 4, random.nextBoolean()));
            while (selection.wantsMore()) {
                long base = selection.nextOffset() / 7 * 7;
                selection.offer(base, base + 6, false);
            }
            List<Long> offsets = new ArrayList<>();
            for (AcquiredRecords range : partition.acquire(member, selection, nowMs)) {
                LongStream.rangeClosed(range.firstOffset(), range.lastOffset()).forEach(offsets::add);
            }
            assertThat(offsets)
                    .hasSizeLessThanOrEqualTo(maxRecords)
                    .allMatch(log::containsKey)
                    .allMatch(this::isFree);
            offsets.forEach(offset -> holders.put(offset, member));
            return offsets;
        }

        private boolean isFree(long offset) {
            RecordKey key = log.get(offset).key();
            return key == null
                    || log.subMap(Math.min(offset, store.read().startOffset()), offset).values().stream()
                            .allMatch(earlier -> !key.equals(earlier.key()) || isFinished(earlier.offset()));
        }

        private boolean isFinished(long offset) {
            NaiveStore.Entry entry = store.entries.get(offset);
            return entry != null && RecordState.ofStored((byte) entry.state()).isFinished();
        }

        private void acknowledge() {
            Long offset = holders.ceilingKey(random.nextLong(
                    partition.startOffset(), Math.max(partition.firstUnknownOffset(), partition.startOffset() + 1)));
            if (offset != null && !(isFirstStuck && offset == partition.startOffset())) {
                acknowledge(offset, random.nextBoolean() ? OnSharePartition.ACCEPT : random.nextInt(5));
            }
        }

        private void acknowledge(long offset, int type) {
            partition.acknowledge(
                    holders.remove(offset), List.of(OnSharePartition.range(offset, offset, type)), "", nowMs);
        }

        private void takeEffects() {
            Effects<String> effects = partition.takeEffects();
            write = effects.write().orElse(write);
            letters.addAll(effects.deadLetters());
        }

        /** A write that fails may have happened. */
        private void endWrite(boolean succeeds) {
            if (write != null) {
                if (succeeds || random.nextBoolean()) {
                    store.apply(write);
                    assertThat(store.read().batches())
                            .hasSizeLessThanOrEqualTo(limits.lookahead().rangesMax() + 5 * limits.recordLocksMax());
                }
                write = null;
                partition.written(succeeds ? ErrorCode.NONE : ErrorCode.COORDINATOR_NOT_AVAILABLE, null, nowMs);
            }
        }

        private void pass(long ms) {
            nowMs += ms;
            partition.advanceTo(nowMs);
        }

        private void writeLetters() {
            partition.deadLettersWritten(letters);
            letters.clear();
        }

        private void changeLeader() {
            endWrite(false);
            letters.clear();
            holders.clear();
            partition = SharePartition.resume(store.read(), 0, limits, nowMs);
            partition.logStartsAt(logStartOffset);
        }

        private void moveLogStart() {
            logStartOffset = Math.clamp(partition.startOffset() + random.nextInt(6), logStartOffset, endOffset);
            log.headMap(logStartOffset).clear();
            partition.logStartsAt(logStartOffset);
        }
    }
}
