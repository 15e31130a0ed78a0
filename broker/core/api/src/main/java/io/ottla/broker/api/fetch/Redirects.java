package io.ottla.broker.api.fetch;

import io.ottla.storage.TopicPartition;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the connections that one shard has sent to other replicas. A redirect has no records. So a consumer that
 * ignores it, or cannot reach the follower, would never get any. Therefore a leader never redirects a connection twice
 * in a row for one partition, whatever the offsets: each return begins a hold. Owned by the shard.
 *
 * <pre>
 *                          returns
 *   new ──► REDIRECTED ───────────────────► HELD (the leader sends the records)
 *               ▲                             │
 *               └──── the hold has ended ─────┘
 * </pre>
 *
 * <p>Consumers return every few minutes to ask for the best replica again. Their hold is brief. But if a consumer
 * returns at once or with the same offset, the redirect has failed. The hold then lasts ten times as long as the consumer
 * was away, and at least twice as long as the hold before. For example, a consumer that has waited 10 s for a connection
 * to the follower reads from the leader for 100 s.
 */
final class Redirects {
    static final long BRIEF_HOLD_MS = 1_000;

    /** The shortest hold after a failed redirect. A return within this time counts as a failure. */
    static final long HOLD_MIN_MS = 5_000;

    static final long HOLD_MAX_MS = 30 * 60_000;

    /** A consumer that ignores a redirect returns well within this time. Until then, its note is never evicted. */
    static final long PROTECTED_MS = 60_000;

    private static final long KEPT_MS = 2 * HOLD_MAX_MS;
    private static final int HOLD_PER_ABSENCE = 10;

    private final int notesMax;

    /** The oldest comes first. */
    private final LinkedHashMap<Key, Note> notes = new LinkedHashMap<>();

    /** A consumer's connection. It keeps none of the connection's state in memory. */
    static final class Consumer {
        private long requests;

        /** Called on the thread that handles the connection's request. */
        Request nextRequest(long receivedAtMs) {
            return new Request(this, ++requests, receivedAtMs);
        }
    }

    /** @param number tells a new request from a waiting one that reads its partitions again */
    record Request(Consumer consumer, long number, long receivedAtMs) {}

    private record Key(Consumer consumer, TopicPartition partition) {}

    /**
     * @param request the request that was redirected, or that has begun the hold
     * @param holdMs the length of the present hold, or else of the hold before; 0 if there was none
     */
    private record Note(Request request, long offset, long holdMs, boolean isHeld) {
        /** A clock that is set back must not prolong a hold. */
        long ageMs(Request now) {
            return Math.abs(now.receivedAtMs() - request.receivedAtMs());
        }
    }

    Redirects(int notesMax) {
        this.notesMax = notesMax;
    }

    /** Tells if a leader may redirect the request, and notes it. Records must be waiting at {@code offset}. */
    boolean toFollower(Request request, TopicPartition partition, long offset) {
        Key key = new Key(request.consumer(), partition);
        Note last = notes.get(key);
        if (last == null) {
            return put(key, new Note(request, offset, 0, false));
        }
        if (last.isHeld()) {
            return last.ageMs(request) >= last.holdMs() && put(key, new Note(request, offset, last.holdMs(), false));
        }
        if (last.request().equals(request)) {
            return true;
        }
        put(key, new Note(request, offset, holdMs(last, request, offset), true));
        return false;
    }

    private static long holdMs(Note redirect, Request back, long offset) {
        long absenceMs = redirect.ageMs(back);
        boolean hasFailed = absenceMs < HOLD_MIN_MS || offset == redirect.offset();
        return hasFailed
                ? Math.clamp(Math.max(2 * redirect.holdMs(), HOLD_PER_ABSENCE * absenceMs), HOLD_MIN_MS, HOLD_MAX_MS)
                : BRIEF_HOLD_MS;
    }

    /**
     * Tells if a follower may redirect the request, and notes it. Every second request of a connection may not: some
     * clients leave a follower only after an error, and others only after a redirect.
     */
    boolean toLeader(Request request, TopicPartition partition, long offset) {
        Key key = new Key(request.consumer(), partition);
        Note last = notes.get(key);
        if (last != null && last.request().equals(request)) {
            return !last.isHeld();
        }
        boolean wasIgnored = last != null && !last.isHeld() && last.ageMs(request) < PROTECTED_MS;
        return put(key, new Note(request, offset, 0, wasIgnored)) && !wasIgnored;
    }

    /** Returns false if there is no room. A redirect without a note could repeat without end. */
    private boolean put(Key key, Note note) {
        notes.remove(key);
        while (!notes.isEmpty()) {
            Map.Entry<Key, Note> oldest = notes.firstEntry();
            if (oldest.getValue().ageMs(note.request()) < (notes.size() < notesMax ? KEPT_MS : PROTECTED_MS)) {
                break;
            }
            notes.remove(oldest.getKey());
        }
        if (notes.size() >= notesMax) {
            return false;
        }
        notes.put(key, note);
        return true;
    }
}
