package io.ottla.broker.api.fetch;

import io.ottla.storage.TopicPartition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the consumers that one shard has sent to other replicas. A redirect has no records. So a consumer that
 * ignores it, or cannot reach the follower, would never get any. Such a consumer shows by returning with the same
 * offset, and the leader then serves it for a while. Owned by the shard.
 *
 * <pre>
 *                      returns with the same offset
 *   new ──► REDIRECTED ────────────────────────────► HELD (the leader sends the records)
 *            ▲  ▲  │                                   │
 *            │  └──┘ returns with another offset       │
 *            └─────────────────────────────────────────┘ the hold has ended
 * </pre>
 *
 * <p>Each hold lasts ten times as long as the consumer was away, and at least twice as long as the hold before. For
 * example, a consumer that has waited 10 s for a connection to the follower reads from the leader for 100 s.
 *
 * <p>A consumer is a connection, since many consumers share an address and a client id. But some clients close all
 * connections after a failure. So a new connection takes over the redirect of a closed one with the same address, client
 * id and offset. That may also be a program that reads a topic twice, and so it gets a second redirect before its hold.
 */
final class Redirects {
    static final long HOLD_MIN_MS = 5_000;
    static final long HOLD_MAX_MS = 30 * 60_000;

    /** The time within which a new connection takes over the redirect of a closed connection. */
    static final long RECONNECT_MS = 2 * 60_000;

    /** A consumer that ignores a redirect returns well within this time. Until then, its note is never evicted. */
    static final long PROTECTED_MS = 60_000;

    private static final long KEPT_MS = 2 * HOLD_MAX_MS;
    private static final int HOLD_PER_ABSENCE = 10;
    private static final int CONNECTIONS_BEFORE_HOLD = 2;

    private final int notesMax;

    /** The oldest comes first. */
    private final LinkedHashMap<Key, Note> notes = new LinkedHashMap<>();

    /** The last of the notes for each address and client id. */
    private final Map<SharedKey, Note> lastOfName = new HashMap<>();

    /** A consumer's connection. It keeps none of the connection's state in memory. */
    static final class Consumer {
        private final int nameHash;
        private long requests;
        private volatile boolean isClosed;

        /** @param nameHash a hash of the address and the client id */
        Consumer(int nameHash) {
            this.nameHash = nameHash;
        }

        /** Called on the thread that handles the connection's request. */
        Request nextRequest(long receivedAtMs) {
            return new Request(this, ++requests, receivedAtMs);
        }

        void closed() {
            isClosed = true;
        }
    }

    /** @param number tells a new request from a waiting one that reads its partitions again */
    record Request(Consumer consumer, long number, long receivedAtMs) {}

    private record Key(Consumer consumer, TopicPartition partition) {
        SharedKey shared() {
            return new SharedKey(consumer.nameHash, partition);
        }
    }

    private record SharedKey(int nameHash, TopicPartition partition) {}

    /**
     * @param request the request that was redirected, or that has begun the hold
     * @param connections how many connections in a row were redirected at this offset
     * @param holdMs the length of the present hold, or else of the hold before; 0 if there was none
     */
    private record Note(Request request, long offset, int connections, long holdMs, boolean isHeld) {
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
            return ofNewConnection(key, request, offset);
        }
        if (last.isHeld()) {
            return last.ageMs(request) >= last.holdMs() && put(key, new Note(request, offset, 1, last.holdMs(), false));
        }
        if (last.request().equals(request)) {
            return true;
        }
        if (last.offset() == offset) {
            hold(key, request, last);
            return false;
        }
        return put(key, new Note(request, offset, 1, 0, false));
    }

    private boolean ofNewConnection(Key key, Request request, long offset) {
        Note former = lastOfName.get(key.shared());
        boolean hasReconnected = former != null
                && !former.isHeld()
                && former.request().consumer().isClosed
                && former.offset() == offset
                && former.ageMs(request) < RECONNECT_MS;
        if (!hasReconnected) {
            return put(key, new Note(request, offset, 1, 0, false));
        }
        if (former.connections() < CONNECTIONS_BEFORE_HOLD) {
            return put(key, new Note(request, offset, former.connections() + 1, former.holdMs(), false));
        }
        hold(key, request, former);
        return false;
    }

    private void hold(Key key, Request request, Note failed) {
        long holdMs = Math.max(2 * failed.holdMs(), HOLD_PER_ABSENCE * failed.ageMs(request));
        put(key, new Note(request, failed.offset(), 1, Math.clamp(holdMs, HOLD_MIN_MS, HOLD_MAX_MS), true));
    }

    /**
     * Tells if a follower may redirect the request, and notes it. Of the requests for one offset, every second may not:
     * some clients leave a follower only after an error, and others only after a redirect.
     */
    boolean toLeader(Request request, TopicPartition partition, long offset) {
        Key key = new Key(request.consumer(), partition);
        Note last = notes.get(key);
        if (last != null && last.request().equals(request)) {
            return !last.isHeld();
        }
        boolean wasIgnored =
                last != null && !last.isHeld() && last.offset() == offset && last.ageMs(request) < PROTECTED_MS;
        return put(key, new Note(request, offset, 1, 0, wasIgnored)) && !wasIgnored;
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
            lastOfName.remove(oldest.getKey().shared(), oldest.getValue());
        }
        if (notes.size() >= notesMax) {
            return false;
        }
        notes.put(key, note);
        lastOfName.put(key.shared(), note);
        return true;
    }
}
