package io.ottla.broker.data.share.flight;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the records for one fetch. It is offered the log's batches in order, from the one at {@link
 * SharePartition#nextFetchOffset} on, and none may be left out. It changes nothing, so it may be dropped. It can be
 * {@linkplain SharePartition#acquire acquired} until the share partition changes.
 *
 * <p>Records that have used half of their attempts are <em>suspects</em>. A fetch that begins with one gets half of its
 * {@link Lot}, at the next attempt a quarter, and so on. The last attempt goes alone. So a record that kills its worker
 * is given up without its neighbours.
 */
public final class Selection implements BatchTaker {
    /** The first two attempts are never narrowed. */
    private static final int SUSPECT_COUNT_MIN = 2;

    private final Window window;
    private final long windowVersion;
    private final Demand demand;
    private final int deliveryCountLimit;
    private final int suspectCount;

    /** The first offset without room in the window. */
    private final long boundOffset;
    /** False if the rest of a batch may go beyond the bound. */
    private final boolean isBoundFirm;

    private final List<Span> chosen = new ArrayList<>();
    private final List<Span> undeliverable = new ArrayList<>();

    /** The rest of a new batch that a strict fetch has cut. It enters the window with its lot. */
    private Span rest;

    /** The first available records that were not offered yet. */
    private Span next;

    private Lot newLot;
    private long recordCount;

    /** The number of records at which even a batch is cut. */
    private long recordCountMax;

    Selection(Window window, Demand demand, int deliveryCountLimit, long boundOffset, boolean isBoundFirm) {
        this.window = window;
        this.windowVersion = window.version();
        this.demand = demand;
        this.deliveryCountLimit = deliveryCountLimit;
        this.suspectCount = Math.max(SUSPECT_COUNT_MIN, Math.ceilDiv(deliveryCountLimit, 2));
        this.boundOffset = boundOffset;
        this.isBoundFirm = isBoundFirm;
        this.next = window.availableFrom(window.startOffset());
        this.recordCountMax = demand.isStrict() ? demand.maxRecords() : Long.MAX_VALUE;
    }

    /** The offset of the first available record that was not offered yet. */
    public long nextOffset() {
        return next.firstOffset();
    }

    @Override
    public boolean wantsMore() {
        return recordCount < demand.maxRecords() && next.firstOffset() < boundOffset && admitsNext();
    }

    /** Available offsets before the batch count as removed by compaction. Returns true if records of it were chosen. */
    @Override
    public boolean offer(long baseOffset, long lastOffset, boolean isAborted) {
        if (wantsMore()) {
            passUpTo(isAborted ? lastOffset : baseOffset - 1);
        }
        if (!wantsMore()) {
            return false;
        }
        long before = recordCount;
        long lastToChoose = demand.isStrict() ? Math.min(lastOffset, boundOffset - 1) : lastOffset;
        while (next.firstOffset() <= lastToChoose && admitsNext()) {
            choose(next.within(baseOffset, isBoundFirm ? lastToChoose : lastOffset), lastToChoose);
        }
        return recordCount > before;
    }

    private void passUpTo(long lastOffset) {
        while (next.firstOffset() <= lastOffset) {
            moveOver(next.within(next.firstOffset(), lastOffset), undeliverable);
        }
    }

    private boolean admitsNext() {
        if (chosen.isEmpty()) {
            return true;
        }
        Span first = chosen.getFirst();
        boolean fits = isSuspect(first) ? next.lot() == first.lot() && !isOnLastAttempt(next) : !isSuspect(next);
        return fits && recordCount < recordCountMax;
    }

    private void choose(Span offered, long lastToChoose) {
        if (chosen.isEmpty() && isSuspect(offered)) {
            long part = offered.lot().size() >> (offered.deliveryCount() - suspectCount + 1);
            recordCountMax = isOnLastAttempt(offered) ? 1 : Math.clamp(part, 1, recordCountMax);
        }
        boolean isNew = offered.lot() == null;
        Span span = isNew ? offered.withLot(lotFor(offered)) : offered;
        long size = Math.min(span.size(), recordCountMax - recordCount);
        Span taken = span.within(span.firstOffset(), Math.min(span.firstOffset() + size - 1, lastToChoose));
        if (isNew && taken.size() < span.size()) {
            rest = span.within(taken.lastOffset() + 1, span.lastOffset());
        }
        recordCount += taken.size();
        moveOver(taken, chosen);
    }

    private Lot lotFor(Span untouched) {
        if (newLot == null || (!demand.isStrict() && newLot.size() >= demand.batchSize())) {
            newLot = new Lot(0);
        }
        newLot.grow(untouched.size());
        return newLot;
    }

    /** Adds the span to a list, as part of the last one if they are alike, and goes on after it. */
    private void moveOver(Span span, List<Span> list) {
        boolean joins = !list.isEmpty()
                && list.getLast().lastOffset() + 1 == span.firstOffset()
                && list.getLast().lot() == span.lot()
                && list.getLast().deliveryCount() == span.deliveryCount();
        list.add(joins ? list.removeLast().withLastOffset(span.lastOffset()) : span);
        next = window.availableFrom(span.lastOffset() + 1);
    }

    private boolean isSuspect(Span span) {
        return span.deliveryCount() >= suspectCount;
    }

    private boolean isOnLastAttempt(Span suspect) {
        return suspect.deliveryCount() >= deliveryCountLimit - 1;
    }

    boolean isCurrentFor(Window present) {
        return window == present && windowVersion == present.version();
    }

    List<Span> chosen() {
        return chosen;
    }

    /** The available records that turned out to be aborted, or gone from the log. */
    List<Span> undeliverable() {
        return undeliverable;
    }

    Optional<Span> rest() {
        return Optional.ofNullable(rest);
    }
}
