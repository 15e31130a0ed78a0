package io.ottla.broker.data.share.flight;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.storage.Backoff;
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
 * coordinator has each earlier one of its key as finished, and then it must be on offer.
 */
class KeyOrderModelTest {
    private static final int COMMANDS = 500;

    @Test
    @Seeded(200)
    void aRecordIsFreeExactlyWhenTheEarlierOnesAreStoredAsFinished(Seeds seeds) {
        seeds.forEach(seed -> new Run(new Random(seed)).run());
    }

    @Test
    void aDeadLetterThatEndsBeforeItsKeyIsReadHoldsTheKeyUntilItIsStored() {
        new Run(new Random(70_047)).run();
    }

    private static final class Run {
        private final Random random;
        private final ShareLimits limits;
        private final int keyCount;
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

        Run(Random random) {
            this.random = random;
            keyCount = random.nextInt(1, 12);
            limits = new ShareLimits(
                    100 * random.nextInt(1, 20),
                    random.nextInt(2, 6),
                    random.nextInt(3, 40),
                    true,
                    random.nextBoolean(),
                    new Backoff(50 * random.nextInt(3), 400),
                    true);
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

        private void add(int weightMin, int weightMax, Runnable command) {
            commands.addAll(Collections.nCopies(random.nextInt(weightMin, weightMax + 1), command));
        }

        void run() {
            for (int step = 0; step < COMMANDS; step++) {
                commands.get(random.nextInt(commands.size())).run();
                takeEffects();
            }
            // No key stays blocked, and each record that is free comes.
            for (int round = 0; store.read().startOffset() < endOffset; round++) {
                assertThat(round).as("rounds until the end").isLessThan(5 * (int) endOffset + 10);
                drainOnce();
            }
        }

        private void drainOnce() {
            pass(10_000);
            pass(10_000);
            readKeys();
            settle();
            pass(10_000);
            List<Long> free = log.subMap(partition.startOffset(), partition.firstUnknownOffset()).keySet().stream()
                    .filter(offset -> !isFinished(offset) && isFree(offset))
                    .toList();
            List<Long> got = new ArrayList<>();
            while (partition.nextFetchOffset() != SharePartition.NO_OFFSET) {
                got.addAll(fetch("last", 100));
            }
            assertThat(got).containsExactlyInAnyOrderElementsOf(free);
            got.forEach(offset -> acknowledge(offset, OnSharePartition.ACCEPT));
            settle();
        }

        private void settle() {
            for (takeEffects(); write != null || !letters.isEmpty(); takeEffects()) {
                endWrite(true);
                writeLetters();
            }
        }

        private void append() {
            for (int count = random.nextInt(1, 6); count > 0; count--, endOffset++) {
                var key = random.nextInt(8) == 0 ? null : new RecordKey("key " + random.nextInt(keyCount), 5, 0);
                if (random.nextInt(10) > 0) {
                    log.put(endOffset, new Keys.Entry(endOffset, key));
                }
            }
        }

        private void readKeys() {
            long first = partition.firstUnknownOffset();
            if (first < Math.min(partition.roomEndOffset(), endOffset)) {
                long end = Math.min(endOffset, first + random.nextInt(1, 30));
                partition.addKeys(
                        new Keys(first, end, List.copyOf(log.subMap(first, end).values())));
            }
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
            Long offset = holders.ceilingKey(partition.startOffset() + random.nextInt(10));
            if (offset != null) {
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
