package io.ottla.broker.data.share.flight;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.StateBatch;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The rules of a share partition, one record at a time. It shares no logic with the real one. */
final class NaivePartition {
    private static final int RENEW = 4;

    static final class Item {
        RecordState state = RecordState.AVAILABLE;
        int deliveries;
        String owner;
        long untilMs = Long.MAX_VALUE;
        List<Item> lot;
    }

    record Letter(long offset, int deliveryCount, DeadLetters.Cause cause) {}

    /** The records from the start offset to the last that was in flight. */
    final NavigableMap<Long, Item> items = new TreeMap<>();

    /** The entries that the coordinator has if all writes succeed. */
    final NavigableMap<Long, NaiveStore.Entry> stored = new TreeMap<>();

    final List<Letter> newLetters = new ArrayList<>();
    final Map<DeliveryResult, Long> totals = new EnumMap<>(DeliveryResult.class);
    ShareLimits limits;
    long nowMs;
    long startOffset;
    boolean isStalled;
    boolean needsWrite;
    private long logStartOffset;

    NaivePartition(ShareState state, ShareLimits limits, long nowMs) {
        this.limits = limits;
        this.nowMs = nowMs;
        this.startOffset = state.startOffset();
        for (StateBatch batch : state.batches()) {
            List<Item> lot = new ArrayList<>();
            for (long offset = batch.firstOffset(); offset <= batch.lastOffset(); offset++) {
                Item item = at(offset);
                item.deliveries = batch.deliveryCount();
                item.lot = lot;
                lot.add(item);
                switch (batch.deliveryState()) {
                    case 0 -> retry(offset);
                    case 2 -> set(offset, RecordState.ACKNOWLEDGED, 2);
                    case 3 -> orderLetter(offset, item.deliveries < limits.deliveryCountLimit());
                    default -> archive(offset);
                }
            }
        }
        needsWrite = false;
    }

    long endOffset() {
        return startOffset + items.size();
    }

    private Item at(long offset) {
        while (endOffset() <= offset) {
            items.put(endOffset(), new Item());
        }
        return items.get(offset);
    }

    /** Called after each command. */
    void moveStart() {
        while (!items.isEmpty()
                && (at(startOffset).state == RecordState.ACKNOWLEDGED
                        || at(startOffset).state == RecordState.ARCHIVED)) {
            stored.remove(startOffset);
            items.remove(startOffset++);
        }
    }

    private long availableFrom(long from) {
        long offset = from;
        while (offset < endOffset() && at(offset).state != RecordState.AVAILABLE) {
            offset++;
        }
        return offset;
    }

    private long boundOffset() {
        return isStalled ? 0 : Math.max(endOffset(), startOffset + limits.recordLocksMax());
    }

    long nextFetchOffset() {
        return availableFrom(startOffset) < boundOffset() ? availableFrom(startOffset) : Long.MAX_VALUE;
    }

    /** Returns the delivery count of each acquired offset. */
    NavigableMap<Long, Integer> acquire(String member, Demand demand, List<OutlinedLog.Batch> batches) {
        Fetch fetch = new Fetch(demand);
        batches.forEach(fetch::read);
        NavigableMap<Long, Integer> counts = new TreeMap<>();
        for (long offset : fetch.taken) {
            Item item = at(offset);
            item.state = RecordState.ACQUIRED;
            item.owner = member;
            item.untilMs = nowMs + limits.lockDurationMs();
            counts.put(offset, ++item.deliveries);
        }
        return counts;
    }

    private final class Fetch {
        private final Demand demand;
        private final long boundOffset = boundOffset();
        private final List<Long> taken = new ArrayList<>();
        private List<Item> lot = new ArrayList<>();
        private long offset = availableFrom(startOffset);

        Fetch(Demand demand) {
            this.demand = demand;
        }

        void read(OutlinedLog.Batch batch) {
            if (hasRoom() && fits()) {
                while (offset < batch.baseOffset() || (batch.isAborted() && offset <= batch.lastOffset())) {
                    archive(offset);
                    offset = availableFrom(offset);
                }
            }
            boolean takesAll = hasRoom() && !demand.isStrict();
            while (offset <= batch.lastOffset() && (takesAll || hasRoom()) && fits()) {
                if (at(offset).lot == null) {
                    joinLot(batch);
                }
                taken.add(offset);
                offset = availableFrom(offset + 1);
            }
        }

        private void joinLot(OutlinedLog.Batch batch) {
            if (!demand.isStrict() && lot.size() >= demand.batchSize()) {
                lot = new ArrayList<>();
            }
            for (long next = offset; next <= batch.lastOffset() && at(next).lot == null; next++) {
                at(next).lot = lot;
                lot.add(at(next));
            }
        }

        private boolean hasRoom() {
            return taken.size() < demand.maxRecords() && offset < boundOffset;
        }

        private boolean fits() {
            if (taken.isEmpty()) {
                return true;
            }
            Item first = at(taken.getFirst());
            Item next = items.getOrDefault(offset, new Item());
            if (halvings(first) == 0) {
                return halvings(next) == 0;
            }
            return next.lot == first.lot
                    && Math.max(first.deliveries, next.deliveries) + 1 < limits.deliveryCountLimit()
                    && taken.size() + 1 <= first.lot.size() / (1L << halvings(first));
        }

        private long halvings(Item item) {
            return IntStream.rangeClosed(2, item.deliveries)
                    .filter(attempt -> 2 * attempt >= limits.deliveryCountLimit())
                    .count();
        }
    }

    /** Returns true if the acknowledgements are valid. */
    boolean acknowledge(String member, NavigableMap<Long, Byte> types) {
        Map<Long, Byte> counting = types.tailMap(Math.max(startOffset, logStartOffset));
        if (!lockedBy(member).containsAll(counting.keySet())
                || (counting.containsValue((byte) RENEW) && !limits.allowsRenewal())) {
            return false;
        }
        counting.forEach((offset, type) -> {
            switch (type) {
                case 0 -> archive(offset);
                case 1 -> {
                    totals.merge(DeliveryResult.ACCEPTED, 1L, Long::sum);
                    set(offset, RecordState.ACKNOWLEDGED, 2);
                }
                case 2 -> fail(offset);
                case 3 -> giveUp(offset, DeliveryResult.REJECTED);
                default -> at(offset).untilMs = nowMs + limits.lockDurationMs();
            }
        });
        return true;
    }

    List<Long> lockedBy(String member) {
        return items.keySet().stream()
                .filter(offset -> member.equals(at(offset).owner))
                .toList();
    }

    void pass(long ms) {
        nowMs += ms;
        items.forEach((offset, item) -> {
            if (item.untilMs <= nowMs && item.owner != null) {
                fail(offset);
            } else if (item.untilMs <= nowMs) {
                unlock(item, RecordState.AVAILABLE);
            }
        });
    }

    void logStartsAt(long logStart) {
        logStartOffset = logStart;
        for (long offset = startOffset; offset < logStart; offset++) {
            switch (at(offset).state) {
                case AVAILABLE, BLOCKED, BACKING_OFF, ACQUIRED -> archive(offset);
                case ACKNOWLEDGED, ARCHIVING, ARCHIVED -> {}
            }
        }
    }

    void fail(long offset) {
        if (at(offset).deliveries >= limits.deliveryCountLimit()) {
            giveUp(offset, DeliveryResult.EXHAUSTED);
        } else {
            totals.merge(DeliveryResult.RETRIED, 1L, Long::sum);
            retry(offset);
        }
    }

    private void retry(long offset) {
        long delayMs = limits.backoff().firstMs();
        for (int attempt = 1;
                attempt < at(offset).deliveries && delayMs < limits.backoff().longestMs();
                attempt++) {
            delayMs = Math.min(2 * delayMs, limits.backoff().longestMs());
        }
        set(offset, delayMs == 0 ? RecordState.AVAILABLE : RecordState.BACKING_OFF, 0);
        at(offset).untilMs = delayMs == 0 ? Long.MAX_VALUE : nowMs + delayMs;
    }

    private void giveUp(long offset, DeliveryResult result) {
        totals.merge(result, 1L, Long::sum);
        if (limits.hasDeadLetters()) {
            orderLetter(offset, result == DeliveryResult.REJECTED);
        } else {
            archive(offset);
        }
    }

    private void orderLetter(long offset, boolean isRejected) {
        set(offset, RecordState.ARCHIVING, 3);
        newLetters.add(new Letter(
                offset,
                at(offset).deliveries,
                isRejected ? DeadLetters.Cause.REJECTED : DeadLetters.Cause.DELIVERY_COUNT_EXCEEDED));
    }

    void archive(long offset) {
        set(offset, RecordState.ARCHIVED, 4);
    }

    private void set(long offset, RecordState state, int storedState) {
        unlock(at(offset), state);
        stored.put(offset, new NaiveStore.Entry(at(offset).deliveries, storedState));
        needsWrite = true;
    }

    private static void unlock(Item item, RecordState state) {
        item.state = state;
        item.owner = null;
        item.untilMs = Long.MAX_VALUE;
    }
}
