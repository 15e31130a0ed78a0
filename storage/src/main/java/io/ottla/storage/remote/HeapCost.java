package io.ottla.storage.remote;

import io.ottla.storage.budget.HeapBytes;
import io.ottla.storage.object.StoredObject;
import java.util.Map;

/** Estimates of the heap that a bucket's content takes, in bytes. Each is near the worst case. */
final class HeapCost {
    /** An id or a number in a set. */
    static final int ID = 100;

    /** A topic's id and name, with the copies that the sweeper and a restore make. */
    static final int TOPIC = 1_000;

    /** One byte of a text while it is read, decoded and parsed. */
    static final int TEXT_BYTE = 8;

    private static final int MAP_ENTRY = 48;
    private static final int JSON_VALUE = 160;
    private static final int SEGMENT = 450;
    private static final int EPOCH = 32;
    private static final int SAVED_ITEM = 200;

    private HeapCost() {}

    /** The maps and lists of a parsed text. */
    static long ofJson(String text) {
        return JSON_VALUE
                * text.chars().filter(c -> c == '{' || c == '[' || c == ',').count();
    }

    /** A string in a collection. */
    static long of(String text) {
        return MAP_ENTRY + HeapBytes.of(text);
    }

    static long of(StoredObject object) {
        return of(object.key());
    }

    static long of(RemoteSegment segment) {
        return SEGMENT + (long) EPOCH * segment.epochs().size();
    }

    static long of(SavedOffset offset) {
        return SAVED_ITEM
                + of(offset.group().id())
                + 2L * (offset.partition().topic().length() + offset.metadata().length());
    }

    /** Leaves out its defaults, which topics share. */
    static long of(SavedTopic topic) {
        return SAVED_ITEM + of(topic.name()) + of(topic.configs());
    }

    static long of(Map<String, String> texts) {
        return texts.entrySet().stream()
                .mapToLong(entry -> of(entry.getKey()) + of(entry.getValue()))
                .sum();
    }

    /** One of a segment's small files, with the entries that its reader makes of it. */
    static long of(IndexKind kind, int sizeBytes) {
        int factor = switch (kind) {
            case OFFSET, TIMESTAMP -> 1;
            case PRODUCER_SNAPSHOT, TRANSACTION -> 3;
            case LEADER_EPOCH -> 64;
        };
        return (long) factor * sizeBytes;
    }
}
