package io.ottla.broker.data.use;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Notes when clients have last written to each topic on this broker, and when they have last fetched from it. A note
 * costs one look-up, and changes shared memory at most once a second. Thread-safe.
 */
public final class TopicUses {
    public static final long NEVER = -1;

    /** A use after such a pause is reported at once, so that it can be stored before a crash. */
    public static final long PAUSE_MS = 3_600_000;

    private static final long GRAIN_MS = 1_000;

    private final ConcurrentMap<String, Times> topics = new ConcurrentHashMap<>();
    private volatile Runnable onUseAfterPause = () -> {};

    private record Times(AtomicLong writeMs, AtomicLong readMs) {}

    public void written(String topic, long nowMs) {
        note(timesOf(topic).writeMs, nowMs);
    }

    public void read(String topic, long nowMs) {
        note(timesOf(topic).readMs, nowMs);
    }

    private Times timesOf(String topic) {
        Times known = topics.get(topic);
        return known != null
                ? known
                : topics.computeIfAbsent(topic, _ -> new Times(new AtomicLong(NEVER), new AtomicLong(NEVER)));
    }

    private void note(AtomicLong time, long nowMs) {
        // The clock may have been set back.
        long passedMs = Math.abs(nowMs - time.get());
        if (passedMs >= GRAIN_MS) {
            time.set(nowMs);
            if (passedMs >= PAUSE_MS) {
                onUseAfterPause.run();
            }
        }
    }

    /** The last write since the broker's start, or {@link #NEVER}. */
    public long writeMs(String topic) {
        Times known = topics.get(topic);
        return known == null ? NEVER : known.writeMs.get();
    }

    /** Like {@link #writeMs}. */
    public long readMs(String topic) {
        Times known = topics.get(topic);
        return known == null ? NEVER : known.readMs.get();
    }

    /** @param listener runs on a shard, and must not block */
    public void onUseAfterPause(Runnable listener) {
        onUseAfterPause = listener;
    }

    /** Drops the times of a deleted topic. */
    public void forget(String topic) {
        topics.remove(topic);
    }
}
