package io.ottla.broker.data.share.flight;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ShareFetchResponse.AcquiredRecords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Gives each command to a {@link SharePartition} and to a {@link NaivePartition}, for one leader epoch. */
final class ComparedLeader {
    final NaivePartition naive;
    private final SharePartition<Integer> real;
    private final NaiveStore store;
    private final List<Integer> waiting = new ArrayList<>();
    private final Map<Integer, Boolean> expectedSuccesses = new HashMap<>();
    private final List<NaivePartition.Letter> expectedLetters = new ArrayList<>();
    private final List<DeadLetters.Range> openLetters = new ArrayList<>();
    private OpenWrite open;
    private long retryAtMs = Long.MAX_VALUE;
    private int requests;

    private record OpenWrite(
            StateWrite write,
            Map<Long, NaiveStore.Entry> entries,
            List<Integer> waiters,
            List<NaivePartition.Letter> letters) {}

    ComparedLeader(NaiveStore store, ShareLimits limits, long nowMs) {
        this.store = store;
        this.real = SharePartition.resume(store.read(), 0, limits, nowMs);
        this.naive = new NaivePartition(store.read(), limits, nowMs);
        expectedLetters.addAll(drain(naive.newLetters));
    }

    void fetch(String member, Demand demand, List<OutlinedLog.Batch> batches) {
        NavigableMap<Long, Integer> expected = naive.acquire(member, demand, batches);
        Selection selection = real.select(demand);
        for (OutlinedLog.Batch batch : batches) {
            boolean isNeeded =
                    selection.wantsMore() && selection.offer(batch.baseOffset(), batch.lastOffset(), batch.isAborted());
            agree(
                    "the need for a batch",
                    isNeeded,
                    !expected.subMap(batch.baseOffset(), batch.lastOffset() + 1).isEmpty());
        }
        List<AcquiredRecords> acquired = real.acquire(member, selection, naive.nowMs);
        agree("acquired records", byOffset(acquired), expected);
    }

    private static Map<Long, Integer> byOffset(List<AcquiredRecords> acquired) {
        Map<Long, Integer> counts = new TreeMap<>();
        acquired.forEach(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                .forEach(offset -> counts.put(offset, (int) range.deliveryCount())));
        return counts;
    }

    void acknowledge(String member, NavigableMap<Long, Byte> types) {
        List<Acknowledgement> ranges = new ArrayList<>();
        long first = 0;
        for (long offset : types.keySet()) {
            first = types.containsKey(offset - 1) ? first : offset;
            if (!types.containsKey(offset + 1)) {
                List<Byte> each = List.copyOf(types.subMap(first, offset + 1).values());
                ranges.add(
                        new Acknowledgement(first, offset, Set.copyOf(each).size() == 1 ? each.subList(0, 1) : each));
            }
        }
        real.acknowledge(member, ranges, ++requests, naive.nowMs);
        if (naive.acknowledge(member, types)) {
            expectSuccess(types.values().stream().anyMatch(type -> type != OnSharePartition.RENEW));
        } else {
            expectedSuccesses.put(requests, false);
        }
    }

    void endSession(String member) {
        real.releaseAll(member, naive.nowMs);
        naive.lockedBy(member).forEach(naive::fail);
    }

    private void expectSuccess(boolean afterWrite) {
        if (afterWrite) {
            waiting.add(requests);
            naive.needsWrite = true;
        } else {
            expectedSuccesses.put(requests, true);
        }
    }

    void pass(long ms) {
        naive.pass(ms);
        real.advanceTo(naive.nowMs);
        retryAtMs = retryAtMs <= naive.nowMs ? Long.MAX_VALUE : retryAtMs;
    }

    void limits(ShareLimits limits) {
        real.limits(limits);
        naive.limits = limits;
    }

    void logStartsAt(long offset) {
        real.logStartsAt(offset);
        naive.logStartsAt(offset);
    }

    Optional<StateWrite> openWrite() {
        return Optional.ofNullable(open).map(OpenWrite::write);
    }

    void endWrite(boolean succeeds) {
        real.written(succeeds ? ErrorCode.NONE : ErrorCode.COORDINATOR_NOT_AVAILABLE, null, naive.nowMs);
        open.waiters.forEach(waiter -> expectedSuccesses.put(waiter, succeeds));
        naive.isStalled = !succeeds;
        if (succeeds) {
            store.apply(open.write);
            agree("the stored state", store.entries, open.entries);
            expectedLetters.addAll(open.letters);
        } else {
            naive.newLetters.addAll(open.letters);
            naive.needsWrite = true;
            retryAtMs = naive.nowMs + StateWrites.RETRY_MS;
        }
        open = null;
    }

    void writeSomeLetters(Random random) {
        Collections.shuffle(openLetters, random);
        List<DeadLetters.Range> done = drain(openLetters.subList(0, random.nextInt(openLetters.size() + 1)));
        real.deadLettersWritten(done);
        lettersOf(done).forEach(letter -> naive.archive(letter.offset()));
    }

    void close() {
        waiting.addAll(open == null ? List.of() : open.waiters);
        waiting.forEach(waiter -> expectedSuccesses.put(waiter, false));
        compareAnswers(real.close(ErrorCode.NOT_LEADER_OR_FOLLOWER, null));
    }

    void compareState() {
        naive.moveStart();
        agree("the start offset", real.startOffset(), naive.startOffset);
        agree("the next fetch offset", real.nextFetchOffset(), naive.nextFetchOffset());
        Map<RecordState, Long> counts = new EnumMap<>(RecordState.class);
        long deadlineMs = retryAtMs;
        for (NaivePartition.Item item : naive.items.values()) {
            counts.merge(item.state, 1L, Long::sum);
            deadlineMs = Math.min(deadlineMs, item.untilMs);
        }
        agree("the deadline", real.nextDeadlineMs(), deadlineMs);
        for (RecordState state : RecordState.values()) {
            agree(state.name(), real.count(state), counts.getOrDefault(state, 0L));
        }
        for (DeliveryResult result : DeliveryResult.values()) {
            agree(result.name(), real.total(result), naive.totals.getOrDefault(result, 0L));
        }
    }

    void compareEffects() {
        Effects<Integer> effects = real.takeEffects();
        compareAnswers(effects.answers());
        expectedLetters.sort(Comparator.comparingLong(NaivePartition.Letter::offset));
        agree("dead letters", lettersOf(effects.deadLetters()), drain(expectedLetters));
        openLetters.addAll(effects.deadLetters());
        agree(
                "the need for a write",
                effects.write().isPresent(),
                naive.needsWrite && open == null && retryAtMs == Long.MAX_VALUE);
        effects.write().ifPresent(write -> {
            long finished = naive.stored.values().stream()
                    .filter(entry -> entry.state() == 2 || entry.state() == 4)
                    .count();
            agree("the written start offset", write.startOffset(), naive.startOffset);
            agree("the written count", (long) write.deliveryCompleteCount(), finished);
            open = new OpenWrite(write, new TreeMap<>(naive.stored), drain(waiting), drain(naive.newLetters));
            naive.needsWrite = false;
        });
    }

    private void compareAnswers(List<Effects.Answer<Integer>> answers) {
        answers.forEach(answer -> agree(
                "the success of a request",
                answer.error() == ErrorCode.NONE,
                expectedSuccesses.remove(answer.waiter())));
        agree("unanswered requests", expectedSuccesses, Map.of());
    }

    private static List<NaivePartition.Letter> lettersOf(List<DeadLetters.Range> ranges) {
        return ranges.stream()
                .sorted(Comparator.comparingLong(DeadLetters.Range::firstOffset))
                .flatMap(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .mapToObj(offset -> new NaivePartition.Letter(offset, range.deliveryCount(), range.cause())))
                .toList();
    }

    private static <T> List<T> drain(List<T> list) {
        List<T> all = List.copyOf(list);
        list.clear();
        return all;
    }

    private static void agree(String what, Object found, Object expected) {
        if (!found.equals(expected)) {
            throw new AssertionError(what + ": " + found + ", but the model has " + expected);
        }
    }
}
