package io.ottla.compat.mix;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * All records that a random test run has sent to one log, with their offsets. Tells which records the broker may have
 * removed. Belongs to the thread of the {@link Model}.
 */
final class KnownLog {
    private final Allowance allowance;
    private final Transactions transactions;
    private final Map<RecordId, Entry> sent = new HashMap<>();
    /** The records by offset. */
    private final NavigableMap<Long, Entry> places = new TreeMap<>();

    private final Map<String, Key> keys = new HashMap<>();
    private long logStart;
    private long deletedBefore;

    /** The records of one key. */
    private static final class Key {
        private final NavigableMap<Long, Entry> places = new TreeMap<>();
        /** Records without a known offset. They may be in the log. */
        private final Set<Entry> unseen = new HashSet<>();
    }

    KnownLog(Allowance allowance, Transactions transactions) {
        this.allowance = allowance;
        this.transactions = transactions;
    }

    void sent(Entry entry) {
        sent.put(entry.content().id(), entry);
        key(entry).unseen.add(entry);
    }

    Entry find(RecordId id) {
        return sent.get(id);
    }

    /**
     * Notes the offset of a record. Returns an anomaly if another record has this offset, or if an idempotent
     * producer's record is in the log twice.
     */
    Optional<String> place(Entry entry, long offset) {
        Entry other = places.putIfAbsent(offset, entry);
        if (other == entry) {
            return Optional.empty();
        }
        if (other != null) {
            return Optional.of("inconsistent offsets: " + offset + " was given to " + other + ", and to " + entry);
        }
        boolean twice = entry.hasPlace() && entry.origin().once();
        String before = entry.toString();
        entry.placedAt(offset);
        key(entry).places.put(offset, entry);
        key(entry).unseen.remove(entry);
        return twice ? Optional.of("duplicate: offset " + offset + " also has " + before) : Optional.empty();
    }

    /**
     * Called when a reader has read the whole log. A record without a known offset is then not in the log, unless its
     * producer still waited for the answer when the reader began.
     *
     * @param sinceNanos when the reader began
     */
    void allRead(long sinceNanos) {
        keys.values().forEach(key -> key.unseen.removeIf(entry -> entry.wasAnsweredBefore(sinceNanos)));
    }

    Collection<Map.Entry<Long, Entry>> between(long from, long to) {
        return from < to ? places.subMap(from, to).entrySet() : Set.of();
    }

    long logStart() {
        return logStart;
    }

    /** Called before a DeleteRecords request. */
    void deleteBefore(long offset) {
        deletedBefore = Math.max(deletedBefore, offset);
    }

    /**
     * Notes the log start offset that the broker reports. Returns an anomaly if the offset went back, or if the broker
     * has removed a record too early.
     */
    Optional<String> beginsAt(long offset, long nowMs) {
        if (offset < logStart) {
            return Optional.of("the log start went back from " + logStart + " to " + offset);
        }
        long before = Math.max(logStart, deletedBefore);
        logStart = offset;
        return between(before, offset).stream()
                .filter(place -> !allowance.retires(place.getValue().content().timestampMs(), nowMs))
                .findFirst()
                .map(place -> "lost write: the log begins at " + offset + ", but retention must still keep offset "
                        + place.getKey() + ": " + place.getValue());
    }

    /**
     * True if a reader may miss the record at {@code offset}. An open transaction counts as aborted, since the broker
     * aborts it after its timeout.
     */
    boolean mayBeGone(long offset, Reading.Span span) {
        Entry entry = places.get(offset);
        if (offset < logStart) {
            return true;
        }
        return allowance.compaction()
                && (!transactions.isCommitted(entry.origin().transaction())
                        || isReplaced(entry, offset)
                        || (entry.content().isTombstone()
                                && allowance.forgetsTombstoneAfter(entry.ageMs(span.endedNanos()))));
    }

    /** True if there is, or may be, a newer record with the same key. */
    private boolean isReplaced(Entry entry, long offset) {
        Key key = key(entry);
        // A stream would first count all newer records.
        for (Entry newer : key.places.tailMap(offset, false).values()) {
            if (!transactions.isAborted(newer.origin().transaction())) {
                return true;
            }
        }
        return !key.unseen.isEmpty();
    }

    /**
     * Returns the tombstone of a key if a reader should have found it, but got only older values. A slow reader may
     * miss a tombstone, because the broker removes old ones.
     *
     * @param name the key
     * @param offset the offset of the last value that the reader got
     */
    Optional<Entry> deletedAfter(String name, long offset, Reading reading) {
        Key key = keys.get(name);
        Reading.Span span = reading.span();
        long tookMs = TimeUnit.NANOSECONDS.toMillis(span.endedNanos() - span.beganNanos());
        Map.Entry<Long, Entry> newest = key.places.lastEntry();
        boolean known =
                newest.getKey() < reading.to() && !allowance.forgetsTombstoneAfter(tookMs) && key.unseen.isEmpty();
        return Optional.of(newest.getValue())
                .filter(entry ->
                        known && newest.getKey() > offset && entry.content().isTombstone())
                .filter(entry -> transactions.isCommitted(entry.origin().transaction()));
    }

    private Key key(Entry entry) {
        return keys.computeIfAbsent(entry.content().key(), any -> new Key());
    }
}
