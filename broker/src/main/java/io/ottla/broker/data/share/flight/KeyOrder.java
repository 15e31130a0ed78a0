package io.ottla.broker.data.share.flight;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Keeps the records of each key in a line, and all but the first of a line {@link RecordState#BLOCKED}. A record leaves
 * its line when it is finished and that is stored. Before that, the next leader would deliver it again.
 */
final class KeyOrder {
    private final Window window;
    private final NavigableMap<Long, RecordKey> keys = new TreeMap<>();
    private final Map<RecordKey, NavigableSet<Long>> lines = new HashMap<>();
    private long readEndOffset;

    /** The first offsets of ranges that were finished before their keys were read, until that is stored. */
    private final NavigableSet<Long> unstoredWithoutKey = new TreeSet<>();

    KeyOrder(Window window) {
        this.window = window;
    }

    /** The offset of the first unfinished record whose key is unknown. */
    long endOffset() {
        return Math.max(readEndOffset, window.startOffset());
    }

    /** Records from this offset on may follow an unfinished one of their key that is in no line. */
    long boundOffset() {
        return unstoredWithoutKey.isEmpty()
                ? endOffset()
                : Math.clamp(unstoredWithoutKey.first(), window.startOffset(), endOffset());
    }

    /** Notes a change that has yet to be stored. A new leader may finish a dead letter before it has read any key. */
    void noteUnstored(Span span) {
        if (span.state().isFinished() && span.lastOffset() >= readEndOffset) {
            unstoredWithoutKey.add(span.firstOffset());
        }
    }

    int size() {
        return keys.size();
    }

    /**
     * Puts records into their lines. Keys that do not join the known ones are ignored.
     *
     * @param missing gets the first and last offset of each range without records
     */
    void add(Keys read, BiConsumer<Long, Long> missing) {
        long next = endOffset();
        if (read.firstOffset() > next || read.endOffset() <= next) {
            return;
        }
        readEndOffset = read.endOffset();
        for (Keys.Entry record : read.records()) {
            if (record.offset() > next) {
                missing.accept(next, record.offset() - 1);
            }
            if (record.offset() >= next && record.key() != null) {
                join(record.offset(), record.key());
            }
            next = Math.max(next, record.offset() + 1);
        }
        if (next < read.endOffset()) {
            missing.accept(next, read.endOffset() - 1);
        }
    }

    private void join(long offset, RecordKey key) {
        if (offset >= window.startOffset() && !window.at(offset).state().isFinished()) {
            keys.put(offset, key);
            lines.computeIfAbsent(key, any -> new TreeSet<>()).add(offset);
            block(offset, key);
        }
    }

    /** Blocks records that have become available, unless they are first. Only those from before the order are not. */
    void noteAvailable(Span span) {
        keysOf(span).forEach(this::block);
    }

    private void block(long offset, RecordKey key) {
        if (lines.get(key).first() < offset) {
            change(offset, RecordState.AVAILABLE, RecordState.BLOCKED);
        }
    }

    /** Takes the finished records among stored changes out of their lines, and frees those after them. */
    void noteStored(List<Span> changes) {
        for (Span span : changes) {
            if (span.state().isFinished()) {
                Map<Long, RecordKey> finished = keysOf(span);
                finished.forEach(this::leave);
                finished.clear();
                unstoredWithoutKey
                        .subSet(span.firstOffset(), true, span.lastOffset(), true)
                        .clear();
            }
        }
    }

    private void leave(long offset, RecordKey key) {
        NavigableSet<Long> line = lines.get(key);
        line.remove(offset);
        if (line.isEmpty()) {
            lines.remove(key);
        } else {
            change(line.first(), RecordState.BLOCKED, RecordState.AVAILABLE);
        }
    }

    /** Frees all records, since the group no longer keeps the order. */
    void end() {
        keys.keySet().forEach(offset -> change(offset, RecordState.BLOCKED, RecordState.AVAILABLE));
    }

    /** Empty if the first unfinished record has no key, or only waits for a member. */
    Optional<OldestKey> oldest() {
        long offset = window.startOffset();
        return Optional.ofNullable(keys.get(offset))
                .filter(key -> window.at(offset).state() != RecordState.AVAILABLE)
                .map(key -> new OldestKey(
                        key, offset, lines.get(key).tailSet(offset).size()));
    }

    private Map<Long, RecordKey> keysOf(Span span) {
        return keys.subMap(span.firstOffset(), true, span.lastOffset(), true);
    }

    private void change(long offset, RecordState from, RecordState to) {
        if (offset >= window.startOffset() && window.at(offset).state() == from) {
            window.put(window.at(offset).as(to));
        }
    }
}
